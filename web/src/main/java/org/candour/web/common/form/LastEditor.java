package org.candour.web.common.form;

import org.candour.application.cases.CaseView;
import org.candour.domain.tenancy.PersonNames;

/** Finds who last recorded a fact of a case. */
public record LastEditor(CaseView view) {
  /** Returns that user's name, capitalised to start a sentence. */
  public String on(String fact) {
    return view.history().stream()
        .filter(entry -> entry.event().answers().containsKey(fact))
        .reduce((earlier, later) -> later)
        .map(entry -> entry.metadata().by().person())
        .map(
            person ->
                person.equals(view.caller().user().person())
                    ? "You"
                    : PersonNames.nameOf(view.names(), person, "Another user"))
        .orElse("Another user");
  }
}
