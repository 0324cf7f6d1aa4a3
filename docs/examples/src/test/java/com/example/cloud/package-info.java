/** An operator for a cache and a queue in a cloud, and its test against an emulator of AWS. */
package com.example.cloud;
