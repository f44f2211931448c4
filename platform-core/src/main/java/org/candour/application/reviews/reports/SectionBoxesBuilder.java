package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.papers.AgencyReplies;
import org.candour.application.cases.papers.AgencyReply;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SuggestedItems;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.LaterReply;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.validation.KnownEntry;
import org.jspecify.annotations.Nullable;

/**
 * Works out a section's boxes, and what each starts with.
 *
 * @param hidden the words to withhold from saved text
 */
record SectionBoxesBuilder(
    ReportMaterial material, ReportTemplate.Section section, RestrictedWords hidden) {

  /**
   * Returns the boxes.
   *
   * @param text the section's text, apart from what its questions' boxes start with
   * @param recorded that text as the record gives it
   */
  SectionBoxes build(ReportText text, ReportText recorded, List<ReportQuestion> questions) {
    if (!material.status().hasSummaryPage()) {
      return new SectionBoxes(text, recorded, List.of(), List.of());
    }
    List<ReportBox> boxes = new ArrayList<>();
    material
        .record()
        .answers()
        .statementsIn(section, material.template())
        .forEach(answer -> boxes.add(statement(answer)));
    if (section.shows().contains(ReportTemplate.Listing.AGENCIES)) {
      boxes.addAll(agencies(text));
    }
    if (material.accountSection().orElse(material.template().sections().get(0)).equals(section)) {
      boxes.add(summary());
    }
    if (material.template().listsKeyEvents(section)) {
      material.events().box().ifPresent(boxes::add);
    }
    boolean apart = hasSavedText() && material.status().hasAgencyBoxes(section.id());
    return new SectionBoxes(
        apart ? text : withoutInvolvement(text),
        withoutInvolvement(recorded),
        boxes,
        recommendations(questions));
  }

  /** Returns the section as one text, for the API, which has no box for each agency. */
  ReportText joined(SectionBoxes boxes) {
    Map<String, String> paragraphs = new LinkedHashMap<>();
    for (ReportBox box : boxes.others()) {
      if (ReportBoxIds.isAgency(box.id()) && !box.text().isEmpty()) {
        paragraphs.put(box.id(), box.label() + ": " + box.text());
      }
    }
    String agencies =
        paragraphs.isEmpty()
            ? ""
            : Markdown.subheading(SectionTextDrafter.INVOLVEMENT)
                + "\n"
                + String.join("\n\n", paragraphs.values());
    return ReportText.markdown((boxes.text().asMarkdown() + "\n\n" + agencies).strip());
  }

  private ReportBox summary() {
    return ReportBox.ofText(
        ReportBoxIds.SUMMARY,
        "Summary",
        "Say what happened in up to "
            + ReportBoxIds.MOST_SUMMARY_WORDS
            + " words, for page 1."
            + (material.accountSection().isPresent()
                ? " Without it, page 1 has this section’s text if that is short enough."
                : ""),
        saved(material.status().answers().get(ReportBoxIds.SUMMARY)).orElse(""),
        "");
  }

  private ReportBox statement(ReviewAnswer answer) {
    String id = ReportBoxIds.ofStatement(answer);
    String recorded = copy(answer);
    return ReportBox.ofText(
        id,
        material.layout().label(answer.field()),
        material.layout().note(material.cite(answer)) + ". Bring it up to date if it has changed.",
        saved(material.status().answers().get(id)).orElse(recorded),
        recorded);
  }

  /**
   * What the agencies sent, sorted once for all their boxes.
   *
   * @param accounts by the agency's name
   * @param replies by the agency's id
   * @param returns by the agency's id
   * @param paragraphs what the section's saved text has kept of each account, by the agency's name
   */
  private record Sent(
      Map<String, List<ReviewAnswer>> accounts,
      Map<String, List<LaterReply>> replies,
      Map<String, List<AgencyReturn>> returns,
      Map<String, String> paragraphs) {}

  private List<ReportBox> agencies(ReportText text) {
    Map<ReviewAnswer, String> involvement = involvement();
    Sent sent =
        new Sent(
            involvement.keySet().stream().collect(Collectors.groupingBy(ReviewAnswer::source)),
            material.copiedReplies().stream()
                .collect(Collectors.groupingBy(reply -> reply.sent().agency())),
            material.record().answers().returns(material.template()).stream()
                .collect(Collectors.groupingBy(AgencyReturn::agency)),
            isSavedAsOneText() ? paragraphsBySource(text, involvement) : Map.of());
    Map<String, ReportBox> boxes = new LinkedHashMap<>();
    for (AgencyReplies kind : material.replies()) {
      for (AgencyReply reply : kind.replies()) {
        if (reply.kind() != AgencyReply.Kind.NOTHING) {
          boxes.computeIfAbsent(reply.agency(), agency -> agency(reply, sent));
        }
      }
    }
    return List.copyOf(boxes.values());
  }

  private ReportBox agency(AgencyReply reply, Sent sent) {
    String id = ReportBoxIds.ofAgency(reply.agency());
    String recorded =
        Stream.concat(
                sent.accounts().getOrDefault(reply.name(), List.of()).stream()
                    .filter(answer -> SuggestedRecommendations.isSomething(answer.text()))
                    .map(this::copy),
                sent.replies().getOrDefault(reply.agency(), List.of()).stream()
                    .map(this::replyText))
            .collect(Collectors.joining("\n\n"));
    Optional<JournalEntry> edit = Optional.ofNullable(material.status().edits().get(section.id()));
    boolean inText =
        isSavedAsOneText()
            && reply.sequence().orElse(0L) < material.status().revision(section.id());
    String shown =
        edit.flatMap(
                entry ->
                    saved(entry.event().answers().get(ReportEvent.ReportSectionSaved.ANSWER + id)))
            .orElseGet(() -> inText ? sent.paragraphs().getOrDefault(reply.name(), "") : recorded);
    return new ReportBox(
        id,
        reply.name(),
        "If you leave this empty, the report says “" + reply.sentence(material.day()) + "”",
        shown,
        recorded,
        files(sent.returns().getOrDefault(reply.agency(), List.of())),
        Map.of());
  }

  private boolean isSavedAsOneText() {
    return hasSavedText() && !material.status().hasAgencyBoxes(section.id());
  }

  /** The margin dates the return, so a reply that follows a full one gives its own date. */
  private String replyText(LaterReply reply) {
    ReviewAnswer answer = reply.answer();
    String words =
        material.restricted().withholdFrom(Markdown.escape(answer.value().displayText()));
    if (reply.sent().isNil()) {
      return words;
    }
    String date = material.record().answers().attribution(answer).date();
    return answer.field().label() + ", " + date + ": " + words;
  }

  /** Text that was saved for the whole section has a paragraph for each agency that it kept. */
  private Map<String, String> paragraphsBySource(
      ReportText text, Map<ReviewAnswer, String> involvement) {
    return material.copies().read(text.asMarkdown(), involvement).stream()
        .filter(part -> !part.quoted() && part.source().isPresent())
        .collect(
            Collectors.groupingBy(
                part -> part.source().orElseThrow().source(),
                Collectors.mapping(SourcedText::markdown, Collectors.joining("\n\n"))));
  }

  /** Returns the latest version of each file that came with a return, unless it is restricted. */
  private Map<String, String> files(List<AgencyReturn> returns) {
    List<KnownEntry> entries =
        returns.stream().flatMap(asked -> asked.entries(material.record().journal())).toList();
    List<Long> replaced =
        entries.stream()
            .flatMap(entry -> entry.event().attachedFile().flatMap(AttachedFile::replaces).stream())
            .toList();
    Map<String, String> files = new LinkedHashMap<>();
    for (KnownEntry entry : entries) {
      String name = entry.event().textOf(AttachedFile.NAME);
      entry
          .event()
          .attachedFile()
          .filter(file -> !name.isEmpty() && !replaced.contains(entry.sequence()))
          .ifPresent(file -> files.put(file.id(), name));
    }
    return files;
  }

  private Map<ReviewAnswer, String> involvement() {
    Map<ReviewAnswer, String> answers = material.texts().subheadings(section);
    answers.keySet().removeIf(answer -> section.answers().contains(answer.field().id()));
    return answers;
  }

  private ReportText withoutInvolvement(ReportText text) {
    Map<ReviewAnswer, String> answers = involvement();
    return answers.isEmpty()
        ? text
        : ReportText.markdown(material.copies().without(text.asMarkdown(), answers));
  }

  /** Returns what agencies recommended, until the section is first saved. */
  private List<String> recommendations(List<ReportQuestion> questions) {
    if (!material.template().listsRecommendations(section)
        || material.status().revision(section.id()) > 0) {
      return List.of();
    }
    List<String> sources =
        questions.stream()
            .filter(ReportQuestion::listed)
            .flatMap(question -> question.sources().stream())
            .toList();
    return material
        .record()
        .answers()
        .quotable(material.template())
        .filter(
            answer ->
                answer.fromAgency() && answer.isNarrative() && answer.value().asText().isPresent())
        .filter(
            answer ->
                sources.contains(answer.field().id())
                    || material.means(answer.field(), Meaning.RECOMMENDATIONS))
        .flatMap(
            answer -> SuggestedItems.in(material.restricted().withholdFrom(answer.text())).stream())
        .filter(
            item ->
                SuggestedRecommendations.isSomething(item)
                    && !item.contains(RestrictedWords.MARKER))
        .distinct()
        .toList();
  }

  private boolean hasSavedText() {
    return material.status().savedText(section.id()).isPresent();
  }

  private String copy(ReviewAnswer answer) {
    return material.restricted().withholdFrom(Markdown.escape(answer.text()));
  }

  private Optional<String> saved(@Nullable Value value) {
    return Optional.ofNullable(value)
        .map(Value::open)
        .map(ReportViewBuilder::text)
        .map(hidden::withholdFrom);
  }
}
