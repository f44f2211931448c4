package org.candour.engine.text;

import java.util.Optional;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Sentence;

/** Describes the edits to a review's report and its sign-off. */
record ReportEntryFormatter(CaseNames names) {

  EntryText text(ReportEvent event) {
    Optional<ReportTemplate> template =
        names.review(event.review()).flatMap(review -> review.type().report());
    String report = template.map(ReportTemplate::name).orElse("Report");
    if (event instanceof ReportEvent.ReportSectionSaved saved) {
      String section =
          template
              .flatMap(found -> found.section(saved.section()))
              .map(ReportTemplate.Section::name)
              .orElseGet(() -> Sentence.ofId(saved.section()));
      return EntryText.of(report + " edited: " + section);
    }
    if (event instanceof ReportEvent.ReportSubmitted submitted) {
      return EntryText.of(report + " sent to " + names.person(submitted.chair()) + " for sign-off");
    }
    return EntryText.of(
        report
            + (event instanceof ReportEvent.ReportSignedOff
                ? " signed off"
                : " returned for changes"));
  }
}
