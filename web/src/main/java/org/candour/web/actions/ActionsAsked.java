package org.candour.web.actions;

import org.candour.casework.actions.ActionsWanted;
import org.candour.casework.actions.ActionsWanted.Which;
import org.candour.web.shared.Addresses;

/** Converts between query parameters and the filter of the action list. */
final class ActionsAsked {
  private static final int LONGEST = 200;

  private ActionsAsked() {}

  static ActionsWanted of(String agency, String type, String which, String text) {
    String wanted = text.strip();
    return new ActionsWanted(
        agency,
        type,
        Which.of(which),
        wanted.codePointCount(0, wanted.length()) <= LONGEST
            ? wanted
            : wanted.substring(0, wanted.offsetByCodePoints(0, LONGEST)));
  }

  /** Formats the filter as a query string. */
  static String query(ActionsWanted wanted) {
    return "?agency="
        + Addresses.encoded(wanted.agency())
        + "&type="
        + Addresses.encoded(wanted.type())
        + "&which="
        + wanted.which().code()
        + "&text="
        + Addresses.encoded(wanted.text());
  }
}
