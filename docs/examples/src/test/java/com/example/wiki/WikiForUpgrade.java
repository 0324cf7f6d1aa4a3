package com.example.wiki;

import io.operatorlib.Operator;

/** Gives the upgrade test the wiki's operator, of whichever release is on the class path. */
public final class WikiForUpgrade {
    private WikiForUpgrade() {}

    public static Operator operator() {
        return WikiOperator.operator();
    }
}
