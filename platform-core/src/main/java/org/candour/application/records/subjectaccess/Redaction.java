package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.NamedPerson;

/**
 * What is replaced in the text of a redacted copy. A detail from one record is sought in them all.
 */
record Redaction(NameRedactor names, DetailSearch details) {
  static Redaction of(Stream<HeldRecord> records, Selection selection, List<String> chosenNames) {
    List<RecordedDetail> sought = new ArrayList<>();
    List<RecordedDetail> included = new ArrayList<>();
    records.forEach(
        held -> {
          Withholding withholding = new Withholding(held, selection);
          for (RecordedDetail detail : held.details()) {
            if (!withholding.keeps(detail.topics())) {
              sought.add(detail);
            } else if (withholding.includes(detail.topics())) {
              included.add(detail);
            }
          }
        });
    List<String> recordedNames =
        sought.stream()
            .filter(
                detail -> detail.meaning().namesAnyone() && detail.value() instanceof Value.Text)
            .map(
                detail ->
                    NamedPerson.of(detail.value())
                        .map(NamedPerson::name)
                        .orElse(detail.value().displayText()))
            .flatMap(names -> Stream.of(names.replace(Value.Erased.MARKER, "").split("[;\\n]")))
            .filter(name -> !selection.query().hasName(name))
            .toList();
    return new Redaction(
        new NameRedactor(chosenNames, recordedNames, selection.query()),
        new DetailSearch(sought, included));
  }

  /** A chosen passage goes too, since it could not be found once a detail in it was replaced. */
  String withoutDetails(String text) {
    BitSet hidden = details.in(text);
    hidden.or(names.wholesIn(text));
    return NameRedactor.replace(text, hidden);
  }
}
