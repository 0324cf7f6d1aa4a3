package com.example.shop

import io.operatorlib.Controller
import io.operatorlib.Kind
import io.operatorlib.Operator
import io.operatorlib.Plan
import io.operatorlib.crd.Crd
import io.operatorlib.crd.Minimum

@JvmRecord
data class ShopSpec(
    val title: String,
    val theme: String?,
    @get:Minimum(1) val size: Int = 3,
    val host: String = "$title.example.com",
    val zones: List<String> = listOf("a"),
)

@JvmRecord
data class ShopStatus(val applied: ShopSpec)

fun main(args: Array<String>) {
    val shop = Kind.of("example.com", "v1", "Shop", ShopSpec::class.java, ShopStatus::class.java)
    Operator.named("shop-operator")
        .crd(Crd.hub(shop))
        .controller(Controller.of(shop).reconcile { seen -> Plan.of(ShopStatus(seen.spec())) })
        .run(*args)
}
