package org.candour.web.records.subjectaccess;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.records.subjectaccess.InclusionReason;
import org.candour.application.records.subjectaccess.NameRedactor;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The state of a subject access request. Each page posts all of it to the next, so no name is put
 * in a URL.
 */
record SubjectAccessForm(FormData fields) {
  static final String NAMES = "names";
  static final Control<LocalDate> BORN = Control.date("born", "Date of birth");

  /** Followed by a record's id; the value is a scope, or "none". */
  static final String INCLUDE = "include:";

  /** Followed by a record's id; the value is the id of one of its people. */
  static final String REQUESTER = "requester:";

  /** Followed by the id of something that is left out; the value is the reason to include it. */
  static final String DISCLOSE = "disclose:";

  static final String OMIT = "omit";
  static final String REDACT = "redact";
  static final String OTHER_NAMES = "other-names";

  /** Present once the suggested names have been reviewed. */
  static final String REVIEWED = "reviewed";

  /** The button that was pressed. */
  static final String STEP = "step";

  static final String PAGE = "page";

  /** Whether every step has been completed without an error. */
  boolean isComplete() {
    return nameErrors().isEmpty()
        && BORN.error(fields).isEmpty()
        && selectionErrors().isEmpty()
        && redactionErrors().isEmpty();
  }

  List<FieldError> nameErrors() {
    return PersonQuery.problemWith(lines(NAMES)).stream()
        .map(problem -> FieldError.input(NAMES, problem))
        .toList();
  }

  List<FieldError> selectionErrors() {
    int chosen = records().size();
    if (chosen == 0) {
      return List.of(FieldError.input("results", "Select at least one record to include"));
    }
    return chosen > Selection.MAX_RECORDS
        ? List.of(
            FieldError.input(
                "results", "Select no more than " + Selection.MAX_RECORDS + " records"))
        : List.of();
  }

  List<FieldError> redactionErrors() {
    return NameRedactor.problemWith(namesToRedact()).stream()
        .map(problem -> FieldError.input(OTHER_NAMES, problem))
        .toList();
  }

  boolean asksFor(String step) {
    return fields.is(STEP, step);
  }

  PersonQuery query() {
    return new PersonQuery(lines(NAMES), BORN.find(fields));
  }

  int page() {
    String page = fields.text(PAGE);
    return page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1;
  }

  Selection selection() {
    Map<RecordId, String> requesters = new HashMap<>();
    for (String id : fields.after(REQUESTER)) {
      RecordId.parse(id).ifPresent(record -> requesters.put(record, fields.text(REQUESTER + id)));
    }
    Map<String, InclusionReason> inclusions = new HashMap<>();
    for (String id : fields.after(DISCLOSE)) {
      for (InclusionReason reason : InclusionReason.values()) {
        if (fields.is(DISCLOSE + id, reason.name())) {
          inclusions.put(id, reason);
        }
      }
    }
    return new Selection(query(), records(), Set.copyOf(fields.all(OMIT)), requesters, inclusions);
  }

  private Map<RecordId, Selection.Scope> records() {
    Map<RecordId, Selection.Scope> records = new TreeMap<>(Comparator.comparing(RecordId::text));
    for (String id : fields.after(INCLUDE)) {
      for (Selection.Scope scope : Selection.Scope.values()) {
        if (fields.text(INCLUDE + id).equalsIgnoreCase(scope.name())) {
          RecordId.parse(id).ifPresent(parsed -> records.put(parsed, scope));
        }
      }
    }
    return records;
  }

  List<String> namesToRedact() {
    return Stream.concat(fields.all(REDACT).stream(), lines(OTHER_NAMES).stream())
        .distinct()
        .toList();
  }

  private List<String> lines(String field) {
    return fields.text(field).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** The hidden fields for a page that has its own controls for these. */
  List<FormData.HiddenField> carriedExcept(Set<String> shown) {
    return fields.carried().stream()
        .filter(
            field -> !Set.of(STEP, PAGE).contains(field.name()) && !shown.contains(field.name()))
        .toList();
  }
}
