package com.example.notes;

import org.springframework.stereotype.Service;

/** A component that has nothing to do with the operator. */
@Service
class Billing {}
