package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.papers.AgencyReplies;
import org.candour.application.cases.papers.OpeningSentences;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PassageRewriter;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReviewAnswer;

/**
 * Composes a report whose first page can be read alone. The reasons, the account and the answers
 * that the policy names move there from their sections. If they are too long for it, it has their
 * opening.
 */
final class ReportComposer {
  private static final String WHAT_HAPPENED = "What happened";
  private static final int MOST_REPEATED_RECOMMENDATIONS = 3;
  private static final int LONGEST_SUBTITLE = 80;

  private final ReportMaterial material;
  private final List<ReportSection> sections;
  private final List<ActionStatus> actions;

  /** What each section has not given up to page 1, by section id. */
  private final Map<String, List<NarrativePart>> narrative = new HashMap<>();

  private final Set<String> withReasonsMoved = new HashSet<>();
  private final Set<String> withAccountMoved = new HashSet<>();
  private final Set<String> withAnswersMoved = new HashSet<>();

  private ReportComposer(
      ReportMaterial material, List<ReportSection> sections, List<ActionStatus> actions) {
    this.material = material;
    this.sections = sections;
    this.actions = actions;
    for (ReportSection section : sections) {
      narrative.put(section.id(), new ArrayList<>(new NarrativeReader(material, section).parts()));
    }
  }

  static ReportBody compose(
      ReportMaterial material, List<ReportSection> sections, List<ActionStatus> actions) {
    return new ReportComposer(material, sections, actions).compose();
  }

  private ReportBody compose() {
    List<Passage.Labelled.Row> inPanel = new ArrayList<>(reasons());
    List<Passage> further = new ArrayList<>();
    for (String id : material.template().summary()) {
      further.addAll(furtherAnswers(id, inPanel));
    }
    List<Passage> opening = new ArrayList<>();
    opening.add(new DecisionPanel(material).with(inPanel));
    opening.add(new Passage.Heading("Summary"));
    opening.addAll(new OpeningSentences(material.subjects()).passages());
    opening.addAll(account());
    opening.addAll(further);
    sections.forEach(section -> repeatedRecommendations(section).ifPresent(opening::add));

    PassageRewriter withholding = new PassageRewriter(material.restricted()::withholdFrom);
    return new ReportBody(
        material.restricted().withholdFrom(subtitle()),
        withholding.rewrite(opening),
        sections.stream()
            .map(
                section ->
                    section.laidOut(
                        withholding.rewrite(passages(section)),
                        withholding.rewrite(listed(section))))
            .toList());
  }

  private String subtitle() {
    String recipient = "For the " + material.template().recipient();
    String references =
        material
                .record()
                .recipientReference(material.template())
                .map(theirs -> "Your reference " + theirs + " · ")
                .orElse("")
            + "Our reference "
            + material.record().view().reference();
    // Left to wrap, a reference would be split at a hyphen.
    return recipient
        + (recipient.length() + references.length() > LONGEST_SUBTITLE ? "\n" : " · ")
        + references;
  }

  private List<NarrativePart> narrativeOf(ReportSection section) {
    return narrative.getOrDefault(section.id(), List.of());
  }

  /** In an earlier layout, reasons stay in their section if the author has added to them there. */
  private List<Passage.Labelled.Row> reasons() {
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    for (ReportSection section : sections) {
      List<NarrativePart> parts = narrativeOf(section);
      if (!section.template().shows().contains(ReportTemplate.Listing.DECISION)
          || material.tables().decided().isEmpty()) {
        continue;
      }
      List<NarrativePart> reasons =
          parts.stream()
              .filter(
                  part ->
                      part.agency().isEmpty()
                          && part.question()
                              .filter(question -> material.means(question, Meaning.REASONS))
                              .isPresent())
              .toList();
      boolean addedTo = parts.stream().anyMatch(NarrativePart::isLoose);
      if (material.isPlain()) {
        rows.addAll(reasonsOnPageOne(reasons, section));
      } else if (!reasons.isEmpty() && !addedTo && NarrativePart.fitSummary(reasons)) {
        parts.removeAll(reasons);
        withReasonsMoved.add(section.id());
        reasons.forEach(
            part ->
                rows.add(
                    new Passage.Labelled.Row(
                        part.question().orElseThrow().label(),
                        false,
                        part.note(),
                        part.passages())));
      } else if (!reasons.isEmpty() || addedTo) {
        rows.add(
            Passage.Labelled.Row.named(
                "Reasons",
                new Passage.Words("The reasons are in section " + section.number() + ".")));
      }
    }
    return rows;
  }

  /**
   * Returns the text under the reasons, or as much as page 1 has room for. If there is none, it
   * returns the text that the author wrote instead.
   */
  private List<Passage.Labelled.Row> reasonsOnPageOne(
      List<NarrativePart> reasons, ReportSection section) {
    List<NarrativePart> all =
        reasons.isEmpty()
            ? narrativeOf(section).stream().filter(NarrativePart::isLoose).toList()
            : reasons;
    if (all.isEmpty()) {
      return List.of();
    }
    List<NarrativePart> labelled = withOwnWordsAs(Meaning.REASONS, all);
    List<Passage> passages;
    if (NarrativePart.fitSummary(all)) {
      narrativeOf(section).removeAll(all);
      withReasonsMoved.add(section.id());
      passages = NarrativeLayout.onPageOne(material).passages(labelled);
    } else {
      passages = extract(labelled, "The reasons are", section);
    }
    return rowsOf(passages);
  }

  private static List<Passage.Labelled.Row> rowsOf(List<Passage> passages) {
    return passages.stream()
        .flatMap(
            passage ->
                passage instanceof Passage.Labelled labelled
                    ? labelled.rows().stream()
                    : Stream.empty())
        .toList();
  }

  /** Gives the author's own words the label of the answers that they are among. */
  private static List<NarrativePart> withOwnWordsAs(Meaning meaning, List<NarrativePart> parts) {
    Optional<Field> question =
        Optional.of(Field.ofPersonal("_own", "", FieldKind.NARRATIVE).meaning(meaning));
    return parts.stream()
        .map(
            part ->
                part.isLoose() ? NarrativePart.own(question, part.note(), part.passages()) : part)
        .toList();
  }

  /** Returns the start of what is too long for page 1, and says where the whole of it is. */
  private List<Passage> extract(List<NarrativePart> parts, String subject, ReportSection section) {
    Passage pointer =
        new Passage.Note(
            subject + " given in full under " + material.placeOf(section.template()) + ".");
    List<NarrativePart> opening = new ArrayList<>(SummaryExtract.of(parts));
    if (opening.isEmpty()) {
      opening.add(NarrativePart.own(parts.get(0).question(), "", List.of(pointer)));
    } else {
      NarrativePart last = opening.remove(opening.size() - 1);
      opening.add(
          last.withPassages(Stream.concat(last.passages().stream(), Stream.of(pointer)).toList()));
    }
    return NarrativeLayout.onPageOne(material).passages(opening);
  }

  /** A decision's answers are repeated in its panel. Any others move to the summary. */
  private List<Passage> furtherAnswers(String id, List<Passage.Labelled.Row> inPanel) {
    List<Passage> passages = new ArrayList<>();
    boolean inBox = false;
    for (ReportSection section : sections) {
      List<NarrativePart> parts =
          narrativeOf(section).stream()
              .filter(part -> part.concerns(question -> question.id().equals(id)))
              .toList();
      inBox |=
          !parts.isEmpty()
              || section.template().answers().contains(id)
              || hasStatementBox(section, id);
      if (parts.isEmpty()) {
        continue;
      }
      String label = parts.get(0).question().map(material::label).orElse("");
      if (!NarrativePart.fitSummary(parts) && material.isPlain()) {
        passages.addAll(extract(parts, "This is", section));
      } else if (!NarrativePart.fitSummary(parts)) {
        passages.add(
            labelled(
                Passage.Labelled.Row.asked(
                    label,
                    new Passage.Words("The answer is in section " + section.number() + "."))));
      } else if (material.isAskedAtDecision(id)
          && parts.stream().allMatch(part -> part.agency().isEmpty())) {
        inPanel.addAll(
            material.isPlain()
                ? rowsOf(NarrativeLayout.onPageOne(material).passages(parts))
                : parts.stream()
                    .map(
                        part ->
                            new Passage.Labelled.Row(label, false, part.note(), part.passages()))
                    .toList());
      } else {
        narrativeOf(section).removeAll(parts);
        withAnswersMoved.add(section.id());
        passages.addAll(NarrativeLayout.onPageOne(material).passages(parts));
      }
    }
    OpeningSentences opening = new OpeningSentences(material.subjects());
    for (ReviewAnswer answer : material.record().answers().to(id, material.template()).toList()) {
      boolean typed =
          answer.isNarrative()
              || (answer.isAboutPresent() && answer.field().kind() == FieldKind.TEXT);
      if ((inBox && typed)
          || answer.value().open() instanceof Value.Erased
          || opening.replaces(answer.field())) {
        continue;
      }
      Passage.Labelled.Row row = material.layout().row(material.cite(answer));
      if (isOfDecision(answer)) {
        inPanel.add(row);
      } else {
        // A choice among the case's details is kept up to date, and needs no source.
        boolean standing =
            answer.origin() == ReviewAnswer.Origin.FACT && !typed && !answer.isAboutPresent();
        passages.add(labelled(standing ? row.withNote("") : row));
      }
    }
    return passages;
  }

  private boolean hasStatementBox(ReportSection section, String id) {
    return material
        .record()
        .answers()
        .statementsIn(section.template(), material.template())
        .stream()
        .anyMatch(answer -> answer.field().id().equals(id));
  }

  private static boolean isOfDecision(ReviewAnswer answer) {
    return answer.origin() == ReviewAnswer.Origin.DECISION;
  }

  private List<Passage> account() {
    Optional<String> summary =
        sections.stream()
            .flatMap(section -> section.boxes().find(ReportBoxIds.SUMMARY).stream())
            .map(ReportBox::text)
            .filter(text -> !text.isEmpty())
            .findFirst();
    Optional<ReportTemplate.Section> holder = material.accountSection();
    if (summary.isPresent()) {
      // With no text left in its section, the summary is the only account.
      holder
          .map(ReportTemplate.Section::id)
          .filter(id -> material.isPlain() && narrative.getOrDefault(id, List.of()).isEmpty())
          .ifPresent(withAccountMoved::add);
      return List.of(
          labelled(
              new Passage.Labelled.Row(
                  WHAT_HAPPENED, true, "", ReportText.markdown(summary.get()).passages())));
    }
    return sections.stream()
        .filter(
            section ->
                holder.equals(Optional.of(section.template())) && !narrativeOf(section).isEmpty())
        .findFirst()
        .map(this::accountFrom)
        .orElse(List.of());
  }

  private List<Passage> accountFrom(ReportSection section) {
    List<NarrativePart> parts = List.copyOf(narrativeOf(section));
    if (!NarrativePart.fitSummary(parts) && material.isPlain()) {
      return extract(withOwnWordsAs(Meaning.ACCOUNT, parts), "The account is", section);
    }
    if (!NarrativePart.fitSummary(parts)) {
      return List.of(
          labelled(
              Passage.Labelled.Row.named(
                  WHAT_HAPPENED,
                  new Passage.Words("The account is in section " + section.number() + "."))));
    }
    narrativeOf(section).clear();
    withAccountMoved.add(section.id());
    return NarrativeLayout.onPageOne(material).passages(withOwnWordsAs(Meaning.ACCOUNT, parts));
  }

  private Optional<Passage> repeatedRecommendations(ReportSection section) {
    int count = section.recommendations().size();
    if (count > MOST_REPEATED_RECOMMENDATIONS) {
      return Optional.of(
          labelled(
              Passage.Labelled.Row.named(
                  "Recommendations",
                  new Passage.Words(
                      count
                          + " recommendations are "
                          + (material.isPlain() ? "under " : "in ")
                          + material.placeOf(section.template())
                          + "."))));
    }
    return recommendations(section);
  }

  private static Optional<Passage> recommendations(ReportSection section) {
    List<String> items = section.recommendations();
    if (items.isEmpty()) {
      return Optional.empty();
    }
    boolean none = items.size() == 1 && !SuggestedRecommendations.isSomething(items.get(0));
    return Optional.of(
        labelled(
            Passage.Labelled.Row.named(
                "Recommendations",
                none ? new Passage.Words(items.get(0)) : section.numberedRecommendations())));
  }

  private List<Passage> passages(ReportSection section) {
    SectionListing listing = new SectionListing(material, section);
    List<Passage> passages = new ArrayList<>();
    if (withAccountMoved.contains(section.id()) && !material.isPlain()) {
      passages.add(new Passage.Note("The account is in the summary on page 1."));
    }
    if (section.template().shows().contains(ReportTemplate.Listing.AGENCIES)) {
      passages.addAll(new AgencyListing(material, section).passages());
    }
    passages.addAll(
        listing.leading(
            this::isInSummary,
            withReasonsMoved.contains(section.id()) ? " The reasons are on page 1." : ""));
    passages.addAll(
        NarrativeLayout.under(material, section.template()).passages(narrativeOf(section)));
    recommendations(section).ifPresent(passages::add);
    passages.addAll(listing.trailing(actions));
    if (material.isPlain() && !passages.isEmpty() && withAccountMoved.contains(section.id())) {
      passages.add(0, new Passage.Note("The account of what happened is on page 1."));
    }
    if (passages.isEmpty() && !material.isPlain()) {
      boolean moved =
          withAnswersMoved.contains(section.id())
              || material.record().answers().in(section.template(), material.template()).stream()
                  .anyMatch(answer -> !answer.isNarrative() && isInSummary(answer));
      passages.add(
          moved
              ? new Passage.Note("This is in the summary on page 1.")
              : new Passage.Words("Nothing was written for this section."));
    }
    return passages;
  }

  /** Returns what the editor shows beside the boxes. */
  private List<Passage> listed(ReportSection section) {
    SectionListing listing = new SectionListing(material, section);
    List<Passage> passages = new ArrayList<>(listing.leading(answer -> false, ""));
    if (section.template().shows().contains(ReportTemplate.Listing.AGENCIES)) {
      for (AgencyReplies kind : material.replies()) {
        passages.add(new Passage.Note(kind.sentence()));
        kind.foundLaterSentence().map(Passage.Note::new).ifPresent(passages::add);
        kind.unconfirmedSentence().map(Passage.Urgent::new).ifPresent(passages::add);
        kind.missingSentence(material.day()).map(Passage.Urgent::new).ifPresent(passages::add);
      }
    }
    passages.addAll(listing.trailing(actions));
    return passages;
  }

  private boolean isInSummary(ReviewAnswer answer) {
    return !isOfDecision(answer) && material.template().summary().contains(answer.field().id());
  }

  private static Passage labelled(Passage.Labelled.Row row) {
    return new Passage.Labelled(List.of(row));
  }
}
