/** {@link io.operatorlib.yaml.KubeYaml} reads and writes manifests as kubectl does. */
@NullMarked
package io.operatorlib.yaml;

import org.jspecify.annotations.NullMarked;
