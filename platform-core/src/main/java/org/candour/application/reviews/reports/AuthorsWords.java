package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.form.Field;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.time.LondonTime;
import org.candour.engine.reports.ReviewAnswer;

/**
 * The rule that the author's words are never printed as someone else's. They stay under the heading
 * where they were typed, and are marked in any section that speaks for someone else. The mark is
 * made before anything moves to page 1, so it goes wherever they go.
 */
record AuthorsWords(ReportMaterial material, ReportTemplate.Section section) {
  static final String ADDED = "Added by the author";
  static final String EDITED = "Edited by the author";
  static final String UPDATED = "Updated by the author";

  /**
   * Returns the note for a copy that the author has changed. It takes the place of the source's own
   * note, which would credit the source with every word.
   *
   * @param source as a sentence has it, such as "the return"
   */
  static String editedFrom(String source, Optional<String> date) {
    return EDITED + ", from " + source + date.map(" of "::concat).orElse("");
  }

  /** Returns the note that a version in an earlier layout keeps for a changed copy. */
  static String editedOn(JournalEntry save) {
    return "Edited " + LondonTime.formatShort(LondonTime.dayOf(save.metadata().recorded()));
  }

  /** Gives the author's paragraphs in the section's text the question that they stand under. */
  List<NarrativePart> placed(List<NarrativePart> text) {
    Map<ReviewAnswer, String> drafted = material.texts().subheadings(section);
    List<NarrativePart> placed = new ArrayList<>();
    Optional<Field> question = Optional.empty();
    for (NarrativePart part : text) {
      if (!part.isLoose()) {
        placed.add(part);
        question = part.question().isPresent() ? part.question() : question;
        continue;
      }
      for (List<Passage> piece : splitAtSubheadings(part.passages())) {
        List<Passage> words = piece;
        if (piece.get(0) instanceof Passage.Subheading subheading) {
          question = questionUnder(subheading, drafted);
          words = question.isPresent() ? piece.subList(1, piece.size()) : piece;
        }
        if (!words.isEmpty()) {
          placed.add(NarrativePart.own(question, "", words));
        }
      }
    }
    return placed;
  }

  /** Empty for a subheading of the author's own. */
  private Optional<Field> questionUnder(Passage subheading, Map<ReviewAnswer, String> drafted) {
    return drafted.entrySet().stream()
        .filter(copy -> ReportText.markdown(copy.getValue()).passages().contains(subheading))
        .map(copy -> copy.getKey().field())
        .filter(field -> section.answers().contains(field.id()))
        .findFirst();
  }

  private static List<List<Passage>> splitAtSubheadings(List<Passage> passages) {
    List<List<Passage>> pieces = new ArrayList<>();
    for (Passage passage : passages) {
      if (pieces.isEmpty() || passage instanceof Passage.Subheading) {
        pieces.add(new ArrayList<>());
      }
      pieces.get(pieces.size() - 1).add(passage);
    }
    return pieces;
  }

  /** Marks the author's parts, given all the parts of the section. */
  List<NarrativePart> marked(List<NarrativePart> parts) {
    if (!speaksForOthers(parts)) {
      return parts;
    }
    return parts.stream()
        .map(
            part ->
                part.copied().isEmpty()
                        && part.note().isEmpty()
                        && !part.passages().stream().allMatch(Passage.Subheading.class::isInstance)
                    ? NarrativePart.own(part.question(), ADDED, part.passages())
                    : part)
        .toList();
  }

  /** A decision's words have no source in the margin, so any in their place would pass for them. */
  private boolean speaksForOthers(List<NarrativePart> parts) {
    return section.shows().contains(ReportTemplate.Listing.DECISION)
        || section.shows().contains(ReportTemplate.Listing.AGENCIES)
        || material.texts().subheadings(section).keySet().stream()
            .anyMatch(answer -> answer.origin() == ReviewAnswer.Origin.DECISION)
        || parts.stream()
            .anyMatch(part -> part.copied().isPresent() || part.concerns(this::isInDecisionPanel));
  }

  private boolean isInDecisionPanel(Field question) {
    return material.template().summary().contains(question.id())
        && material.isAskedAtDecision(question.id());
  }
}
