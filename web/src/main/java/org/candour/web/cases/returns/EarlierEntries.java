package org.candour.web.cases.returns;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Plural;

/**
 * The chronology entries that an agency has already sent in a case, so that it need only add to
 * them.
 *
 * @param heads every column that any of them was asked for
 */
public record EarlierEntries(List<String> heads, List<List<String>> rows) {

  static EarlierEntries of(ReturnView view) {
    CaseChronology chronology = CaseChronology.of(view.inCase());
    List<ChronologyEvent> own =
        chronology.byAgency().getOrDefault(view.locator().agency(), List.of());
    Map<String, Field> byId = new LinkedHashMap<>();
    own.stream()
        .map(ChronologyEvent::field)
        .distinct()
        .flatMap(field -> field.parts().stream())
        .forEach(part -> byId.putIfAbsent(part.field().id(), part.field()));
    List<Field> columns = List.copyOf(byId.values());
    return new EarlierEntries(
        columns.stream().map(Field::label).toList(),
        own.stream()
            .map(event -> ChronologyPage.cells(columns, chronology.seen().worded(event.cells())))
            .toList());
  }

  /** Asks for additions; empty if nothing has been sent. */
  public String prompt() {
    return rows.isEmpty()
        ? ""
        : "Your agency has already sent "
            + Plural.groupedCount(rows.size(), "entry", "entries")
            + " in this case. Add only what is new.";
  }
}
