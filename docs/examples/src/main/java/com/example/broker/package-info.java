/** The operator of the guide to reconcilers: a StatefulSet that needs a Secret of the user. */
@org.jspecify.annotations.NullMarked
package com.example.broker;
