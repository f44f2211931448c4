package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.PathwayQuestion;
import org.candour.engine.family.SeenSubjects;
import org.candour.proof.ByteString;
import org.candour.web.common.form.FormData;

/** The chronology of a draft return, which several users may edit concurrently. */
record DraftChronology(ReturnView view, PathwayQuestion question) {
  /** The hidden field that holds the version that a page showed. */
  static final String SEEN = "chronology";

  private static final int FINGERPRINT_LENGTH = 16;

  /** Returns a return's chronology, or empty if none is asked for. */
  static Optional<DraftChronology> of(ReturnView view) {
    return view.askedQuestions().stream()
        .filter(question -> question.field().kind() == FieldKind.CHRONOLOGY)
        .findFirst()
        .map(question -> new DraftChronology(view, question));
  }

  /**
   * Also names the latest uploaded file, which like the chronology is not among a form's fields.
   */
  static String seenVersion(ReturnView view) {
    return chronologyVersion(view) + view.lastUpload().map(entry -> "/" + entry).orElse("");
  }

  private static String chronologyVersion(ReturnView view) {
    return of(view)
        .map(
            draftChronology ->
                Integer.toString(view.seen().getOrDefault(draftChronology.field().id(), 0)))
        .orElse("");
  }

  Field field() {
    return question.field();
  }

  List<Field> columns() {
    return field().parts().stream().map(GroupSubfield::field).toList();
  }

  private Optional<Value> value() {
    return Optional.ofNullable(view.answers().get(field().id()));
  }

  List<Map<String, Value>> entries() {
    return value()
        .filter(Value.Rows.class::isInstance)
        .map(value -> ((Value.Rows) value).rows())
        .orElse(List.of());
  }

  /** Returns the entries for display, with who was seen in words. */
  List<Map<String, Value>> wordedEntries() {
    return entries().stream().map(view.inCase().seenSubjects()::worded).toList();
  }

  WhoSeenControl whoSeen() {
    return new WhoSeenControl(
        Chronology.asksWhoSeen(field()) ? view.inCase().seenSubjects() : SeenSubjects.NONE);
  }

  /** Whether anything has been typed or selected in the form for an entry. */
  static boolean isTyped(FormData data) {
    return data.fields().entrySet().stream()
        .filter(field -> field.getKey().startsWith(ChronologyPage.ENTRY))
        .flatMap(field -> field.getValue().stream())
        .anyMatch(value -> !value.isBlank());
  }

  /** Summarises how much has been entered. */
  String summary() {
    return value().map(value -> field().displayText(value) + ".").orElse("No entries yet.");
  }

  /** Returns a hash that identifies an entry even if its position changes. */
  static String fingerprint(Map<String, Value> entry) {
    return ByteString.utf8(new Value.Rows(List.of(entry)).toString())
        .sha256()
        .hex()
        .substring(0, FINGERPRINT_LENGTH);
  }

  private Optional<Map<String, Value>> find(String fingerprint) {
    return entries().stream().filter(entry -> fingerprint(entry).equals(fingerprint)).findFirst();
  }

  /** Whether the entry being edited has been changed or removed. A new entry has no fingerprint. */
  boolean hasLost(String fingerprint) {
    return !fingerprint.isEmpty() && find(fingerprint).isEmpty();
  }

  /**
   * Builds the command that removes any entry with this fingerprint and adds these, in date order.
   */
  ReturnCommand replace(String fingerprint, List<Map<String, Value>> added) {
    List<Map<String, Value>> changed = new ArrayList<>(entries());
    find(fingerprint).ifPresent(changed::remove);
    changed.addAll(added);
    return save(changed.isEmpty() ? new Value.Text("") : Chronology.sorted(changed));
  }

  ReturnCommand save(Value value) {
    ReturnLocator at = view.locator();
    return new ReturnCommand.SaveReturn(
        at.review(), at.step(), at.agency(), Map.of(field().id(), value), view.seen());
  }
}
