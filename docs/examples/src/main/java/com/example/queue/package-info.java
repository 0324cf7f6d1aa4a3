/** An operator of message queues: the example for admission, external events, and the client of actions. */
@NullMarked
package com.example.queue;

import org.jspecify.annotations.NullMarked;
