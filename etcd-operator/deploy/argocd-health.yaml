# Health checks for Argo CD, as a patch of its ConfigMap. Argo CD runs each script alone, so they repeat their first part.
# They never report Suspended, at which a sync wave would wait for ever. The version v1beta2 has fewer phases, and the conditions of its clusters name no generation.
# kubectl -n argocd patch configmap argocd-cm --type=merge --patch-file argocd-health.yaml
data:
  resource.customizations.health.etcd.database.coreos.com_EtcdCluster: |
    local status = obj.status or {}
    local spec = obj.spec or {}
    local old = obj.apiVersion == "etcd.database.coreos.com/v1beta2"
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function health(value, condition)
      return {status = value, message = condition.reason .. ": " .. (condition.message or "")}
    end
    local function fails(condition)
      return condition ~= nil and condition.status == "False"
        and (condition.observedGeneration or status.observedGeneration) == obj.metadata.generation
    end
    local ready = conditions.Ready
    if status.observedGeneration ~= obj.metadata.generation or ready == nil then
      if fails(conditions.Reconciled) then
        return health("Degraded", conditions.Reconciled)
      end
      return {status = "Progressing", message = "waiting for the etcd operator"}
    end
    if status.phase == "Hibernated" or (old and ready.reason == "Hibernated") then
      return health("Healthy", ready)
    end
    if ready.reason == "Paused" then
      if fails(conditions.Available) and spec.size ~= 0 then
        return health("Degraded", conditions.Available)
      end
      return health("Healthy", ready)
    end
    if fails(conditions.SpecAccepted) then
      return health("Degraded", conditions.SpecAccepted)
    end
    if ready.status == "True" and not fails(conditions.Available) then
      return health("Healthy", ready)
    end
    if ready.status == "Unknown" or status.phase == "Bootstrapping" or status.phase == "Changing"
        or (old and status.phase ~= "Failed" and ready.status == "False") then
      return health("Progressing", ready)
    end
    return health("Degraded", ready.status == "True" and conditions.Available or ready)
  resource.customizations.health.etcd.database.coreos.com_EtcdBackup: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function health(value, condition)
      return {status = value, message = condition.reason .. ": " .. (condition.message or "")}
    end
    local function fails(condition)
      return condition ~= nil and condition.status == "False"
        and (condition.observedGeneration or status.observedGeneration) == obj.metadata.generation
    end
    local ready = conditions.Ready
    if status.observedGeneration ~= obj.metadata.generation or ready == nil then
      if fails(conditions.Reconciled) then
        return health("Degraded", conditions.Reconciled)
      end
      return {status = "Progressing", message = "waiting for the etcd operator"}
    end
    if ready.status == "True" then
      return health("Healthy", ready)
    end
    return health(status.phase == "Failing" and "Degraded" or "Progressing", ready)
  resource.customizations.health.etcd.database.coreos.com_EtcdRestore: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function health(value, condition)
      return {status = value, message = condition.reason .. ": " .. (condition.message or "")}
    end
    local function fails(condition)
      return condition ~= nil and condition.status == "False"
        and (condition.observedGeneration or status.observedGeneration) == obj.metadata.generation
    end
    local ready = conditions.Ready
    if status.observedGeneration ~= obj.metadata.generation or ready == nil then
      if fails(conditions.Reconciled) then
        return health("Degraded", conditions.Reconciled)
      end
      return {status = "Progressing", message = "waiting for the etcd operator"}
    end
    local finished = {AlreadyRestored = true, Superseded = true}
    if ready.status == "True" or finished[ready.reason] then
      return health("Healthy", ready)
    end
    local running = {Pending = true, Restoring = true, MembersJoin = true, ClusterMissing = true}
    return health((ready.status == "Unknown" or running[ready.reason]) and "Progressing" or "Degraded", ready)
