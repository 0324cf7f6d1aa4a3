/** An operator whose admission webhooks need more than the spec, and which OLM can install. */
@NullMarked
package com.example.stream;

import org.jspecify.annotations.NullMarked;
