package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.sections.SectionGap;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.reports.ReportStatus;

/** Finds what each section of a review's report lacks, for its writer and its signer. */
record ReportGaps(ReportMaterial material, ReportContent content, UncheckedText unchecked) {
  List<SectionGap> of(ReportSection drafted) {
    ReportTemplate.Section section = drafted.template();
    List<ReportQuestion> questions = drafted.questions();
    List<String> recommendations = drafted.recommendations();
    List<SectionGap> gaps = new ArrayList<>();
    unchecked.gap(section.id()).ifPresent(gaps::add);
    if (content.isEmpty(section)) {
      gaps.add(SectionGap.unwritten(!section.optional()));
    } else if (questions.isEmpty()
        && !section.covers().isEmpty()
        && !content.isWritten(section)
        && material.lastCheck(section.id()).isEmpty()) {
      gaps.add(SectionGap.advice("Not written: it only repeats the record"));
    }
    if (content.status().state() != ReportStatus.State.SIGNED_OFF) {
      questions.forEach(question -> question.gap(recommendations).ifPresent(gaps::add));
    }
    if (section.shows().contains(ReportTemplate.Listing.FAMILY)) {
      material
          .record()
          .family()
          .subjects()
          .forEach(subject -> unrecordedDetails(subject).ifPresent(gaps::add));
    }
    if (Stream.concat(drafted.boxTexts(), recommendations.stream())
        .map(material.restricted()::withholdFrom)
        .anyMatch(text -> text.contains(RestrictedWords.MARKER))) {
      gaps.add(SectionGap.advice("Restricted words or an unsafe address are withheld"));
    }
    for (ReportBox box : drafted.boxes().others()) {
      if (box.awaitsAuthor() && content.status().state() != ReportStatus.State.SIGNED_OFF) {
        gaps.add(
            SectionGap.advice(
                box.choices().isEmpty()
                    ? "Nothing written about the file from " + box.label()
                    : "No events chosen"));
      }
    }
    if (content.status().state() != ReportStatus.State.SIGNED_OFF) {
      drafted.boxes().others().stream()
          .filter(box -> missesReply(section, box))
          .map(
              box ->
                  SectionGap.advice(
                      box.label() + " has sent more information since this was written"))
          .forEach(gaps::add);
    }
    return gaps;
  }

  /** A box that the author has rewritten no longer follows the record. */
  private boolean missesReply(ReportTemplate.Section section, ReportBox box) {
    if (!ReportBoxIds.isAgency(box.id()) || box.isCopy(box.text())) {
      return false;
    }
    long seen =
        Math.max(
            content.status().revision(section.id()),
            material.lastCheck(section.id()).map(JournalEntry::sequence).orElse(0L));
    return material.copiedReplies().stream()
        .filter(reply -> box.id().equals(ReportBoxIds.ofAgency(reply.sent().agency())))
        .anyMatch(reply -> reply.answer().sequence() > seen);
  }

  private Optional<SectionGap> unrecordedDetails(FamilyMember subject) {
    Map<String, Optional<?>> details = new LinkedHashMap<>();
    details.put("date of birth", subject.born());
    details.put("sex", subject.sex());
    details.put("ethnicity", subject.ethnicity());
    details.put("disability", subject.disability());
    details.values().removeIf(Optional::isPresent);
    return details.isEmpty()
        ? Optional.empty()
        : Optional.of(
            SectionGap.advice(
                subject.name().orElse("The subject")
                    + "’s "
                    + Sentence.and(List.copyOf(details.keySet()))
                    + Plural.choose(details.size(), " is missing", " are missing")));
  }
}
