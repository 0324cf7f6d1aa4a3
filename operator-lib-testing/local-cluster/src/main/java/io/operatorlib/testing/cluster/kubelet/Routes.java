package io.operatorlib.testing.cluster.kubelet;

import io.operatorlib.ResourceKey;

/** The addresses at which a pod reaches others: their own, or those of a proxy. */
public interface Routes {
    /** No proxy. */
    Routes DIRECT = new Routes() {
        @Override
        public String toPod(ResourceKey from, ResourceKey to, String address) {
            return address;
        }

        @Override
        public KubeletSettings.ApiAccess toApi(ResourceKey from, KubeletSettings.ApiAccess direct) {
            return direct;
        }

        @Override
        public void gone(ResourceKey pod) {}
    };

    /**
     * What the name of another pod means to a pod.
     *
     * @param address the other's own
     */
    String toPod(ResourceKey from, ResourceKey to, String address);

    /** Where a pod finds the API server. */
    KubeletSettings.ApiAccess toApi(ResourceKey from, KubeletSettings.ApiAccess direct);

    /** Forgets a deleted pod. A new pod with its name gets new routes. */
    void gone(ResourceKey pod);
}
