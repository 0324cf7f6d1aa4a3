/** The examples for a second Kubernetes cluster: push objects there, pull a value from there, and serve a fleet. */
@org.jspecify.annotations.NullMarked
package com.example.remote;
