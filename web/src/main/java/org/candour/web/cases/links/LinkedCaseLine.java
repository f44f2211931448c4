package org.candour.web.cases.links;

import java.util.List;
import org.candour.application.cases.links.LinkedCase;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;

/** A linked case, as the overview and the page of links list it. */
public record LinkedCaseLine(String reference, String name, String href, String reason) {

  public static List<LinkedCaseLine> all(List<LinkedCase> cases, Caller caller) {
    return cases.stream()
        .map(
            linked ->
                new LinkedCaseLine(
                    linked.reference(),
                    linked.subject().isEmpty()
                        ? "Case " + linked.reference()
                        : linked.subject() + ", " + linked.reference(),
                    CaseHeader.url(caller, linked.reference()),
                    linked.reason().label() + closure(linked)))
        .toList();
  }

  private static String closure(LinkedCase linked) {
    if (linked.duplicate()) {
      return ". Closed as a duplicate";
    }
    return linked.openedByMistake() ? ". Opened by mistake" : "";
  }
}
