package org.candour.application.assurance.evidence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * The Word document of the evidence: a summary with the bad news first, then each review.
 *
 * @param files what became of each file, by its id
 */
record EvidencePaper(Evidence evidence, Map<String, EvidenceArchive.Entry> files) {
  static final String TITLE = "Evidence of learning from reviews";

  private static final String MARKING = "OFFICIAL-SENSITIVE";

  GeneratedPaper paper(Letterhead letterhead) {
    return new GeneratedPaper(TITLE, MARKING, passages(), TITLE, Optional.of(letterhead), List.of())
        .styled(ReportStyle.fullWidth(evidence.scope(), letterhead.organisation() + " · " + TITLE));
  }

  List<Passage> passages() {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Verdict(
            evidence.headline(),
            "Everything is shown as it stood on "
                + LondonTime.format(evidence.today())
                + "."
                + (evidence.reviews().isEmpty()
                    ? ""
                    : " The totals include what these reviews did outside the period.")));
    passages.add(
        new Passage.Points(Stream.concat(evidence.concerns().stream(), impact()).toList()));
    addTable(passages, "Overdue and abandoned actions", lateActions());
    addTable(passages, "Reviews", reviews());
    if (evidence.theme().isPresent()) {
      addTable(passages, "Reviews with no findings recorded", withoutFindings());
    }
    for (ReviewEvidence review : evidence.reviews()) {
      if (!review.isEmpty()) {
        passages.addAll(new ReviewChapter(review, evidence, files).passages());
      }
    }
    passages.add(new Passage.Chapter("About this document", false));
    passages.add(new Passage.Points(notes()));
    return passages;
  }

  private static void addTable(List<Passage> passages, String heading, Passage.Table table) {
    if (!table.rows().isEmpty()) {
      passages.add(new Passage.Chapter(heading, false));
      passages.add(table);
    }
  }

  private Stream<String> impact() {
    List<ReviewEvidence.Action> actions = evidence.actions();
    if (actions.isEmpty()) {
      return Stream.empty();
    }
    List<String> results = new ArrayList<>();
    for (ActionPlanEvent.ImpactChecked.Result result :
        ActionPlanEvent.ImpactChecked.Result.values()) {
      long count =
          actions.stream()
              .filter(each -> each.impact().result().equals(Optional.of(result)))
              .count();
      if (count > 0) {
        results.add(
            Sentence.uncapitalise(result.label()) + " (" + Plural.count(count, "action") + ")");
      }
    }
    int completed = evidence.count(ReviewEvidence.Stage.COMPLETED);
    String done =
        completed
            + " of "
            + Plural.count(actions.size(), "action")
            + Plural.choose(completed, " has", " have")
            + " been completed.";
    return results.isEmpty()
        ? Stream.of(done)
        : Stream.of(done, "Checks of impact found: " + String.join("; ", results) + ".");
  }

  private Passage.Table lateActions() {
    List<TableLayout.Row> rows = new ArrayList<>();
    Set<ReviewEvidence.Action> unlisted = new HashSet<>(evidence.actions());
    for (ReviewEvidence.Stage stage :
        List.of(ReviewEvidence.Stage.OVERDUE, ReviewEvidence.Stage.ABANDONED)) {
      for (ReviewEvidence review : evidence.reviews()) {
        for (ReviewEvidence.Action action : review.actions()) {
          if (action.standing().stage() == stage && unlisted.remove(action)) {
            rows.add(
                TableLayout.Row.of(
                    TableLayout.Cell.of(review.reference()).withNote("Action " + action.number()),
                    TableLayout.Cell.of(action.text()),
                    TableLayout.Cell.of(action.owner()),
                    stage == ReviewEvidence.Stage.OVERDUE
                        ? TableLayout.Cell.urgent("Overdue")
                            .withNote(
                                "Was due "
                                    + LondonTime.formatShort(
                                        action.standing().due().orElseThrow().binding()))
                        : TableLayout.Cell.of(action.standing().label())));
          }
        }
      }
    }
    return Passage.Table.of(
        "Overdue and abandoned actions",
        List.of(
            TableLayout.Column.left("Review", 18),
            TableLayout.Column.left("Action", 40),
            TableLayout.Column.left("Owner", 22),
            TableLayout.Column.left("Status", 20)),
        rows);
  }

  private Passage.Table reviews() {
    return Passage.Table.of(
        "Reviews",
        List.of(
            TableLayout.Column.left("Reference", 18),
            TableLayout.Column.left("Review", 38),
            TableLayout.Column.left("Publication", 22),
            TableLayout.Column.right("Findings", 11),
            TableLayout.Column.right("Actions", 11)),
        evidence.reviews().stream()
            .map(
                review ->
                    TableLayout.Row.of(
                        TableLayout.Cell.of(review.reference()),
                        name(review),
                        TableLayout.Cell.of(ReviewChapter.publication(review)),
                        TableLayout.Cell.of(Integer.toString(review.findings().size())),
                        TableLayout.Cell.of(Integer.toString(review.actions().size()))))
            .toList());
  }

  private Passage.Table withoutFindings() {
    return Passage.Table.of(
        "Reviews with no findings recorded",
        List.of(
            TableLayout.Column.left("Reference", 18),
            TableLayout.Column.left("Review", 60),
            TableLayout.Column.left("Publication", 22)),
        evidence.withoutFindings().stream()
            .map(
                review ->
                    TableLayout.Row.of(
                        TableLayout.Cell.of(review.reference()),
                        name(review),
                        TableLayout.Cell.of(ReviewChapter.publication(review))))
            .toList());
  }

  private TableLayout.Cell name(ReviewEvidence review) {
    List<String> notes = new ArrayList<>(ReviewChapter.history(review));
    if (review.about().isEmpty() && evidence.selection().about().isPresent()) {
      notes.add("Not known whether it is about a child or an adult.");
    }
    return TableLayout.Cell.of(evidence.nameOf(review)).withNote(String.join(" ", notes));
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    String reader = evidence.caller().name();
    notes.add(
        reader
            + " made this document from the partnership’s records. It covers the reviews that were"
            + " open, had an open action or had an action’s impact checked on any day of the period.");
    notes.add(
        "The totals count each action of these reviews once, by its status today and its latest"
            + " check of impact, whatever their dates. A board paper counts only what happened in"
            + " its own period, and includes the actions from audits and other business.");
    if (evidence.someClosed()) {
      notes.add("It leaves out any review that " + reader + " cannot open.");
    }
    notes.add(
        "Reviews go by their references, and not by anyone’s name. Do not publish or quote a"
            + " review that is marked as not published.");
    notes.add("An action stays overdue once its date is missed, even if it is given a new one.");
    if (!evidence.omissions().isEmpty()) {
      notes.add(
          Plural.count(evidence.omissions().size(), "passage is", "passages are")
              + " left out to avoid identifying a person. Each place is marked.");
    }
    if (!files.isEmpty()) {
      long included = files.values().stream().filter(EvidenceArchive.Entry::included).count();
      notes.add(
          "The folder “"
              + EvidenceArchive.FOLDER
              + "” has "
              + included
              + " of the "
              + Plural.count(files.size(), "file")
              + " attached to these actions. Each is listed under its action"
              + (included < files.size() ? ", with the reason if it is left out." : "."));
    }
    return notes;
  }
}
