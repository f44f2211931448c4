package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.rule.Sentence;

/** The passages that an item of business and an item about a case have in common. */
final class ItemPassages {
  /** What an item of business says until it has an outcome, a motion or notes. */
  static final Passage NO_OUTCOME =
      new Passage.Labelled(List.of(Row.named("Outcome", new Passage.Words("Not recorded"))));

  private static final List<TableLayout.Column> ACTION_COLUMNS =
      List.of(
          TableLayout.Column.left("Action", 52),
          TableLayout.Column.left("Owner", 29),
          TableLayout.Column.left("Due date", 19));

  private ItemPassages() {}

  static Row withdrew(List<String> people) {
    return Row.named(
        "Interests",
        new Passage.Words(Sentence.and(people) + " declared an interest and withdrew."));
  }

  /** Returns the count, and then a line for each way in which anyone voted. */
  static List<Row> votes(String count, Function<Ballot, List<String>> voters) {
    List<String> lines = new ArrayList<>(count.isEmpty() ? List.of() : List.of(count));
    for (Ballot ballot : Ballot.values()) {
      String label =
          switch (ballot) {
            case AYE -> "For: ";
            case NO -> "Against: ";
            case ABSTAIN -> "Abstained: ";
          };
      List<String> names = voters.apply(ballot);
      if (!names.isEmpty()) {
        lines.add(label + Sentence.and(names));
      }
    }
    return lines.isEmpty()
        ? List.of()
        : List.of(Row.named("Votes", new Passage.Words(String.join("\n", lines))));
  }

  /** Returns the rows as one passage, or nothing if there are none. */
  static List<Passage> labelled(List<Row> rows) {
    return rows.isEmpty() ? List.of() : List.of(new Passage.Labelled(rows));
  }

  /** Returns the table of each action's text, owner and due date, or nothing if there are none. */
  static List<Passage> actions(String name, List<List<String>> actions) {
    List<TableLayout.Row> rows =
        actions.stream()
            .map(
                cells ->
                    new TableLayout.Row(
                        TableLayout.RowKind.PLAIN,
                        cells.stream().map(TableLayout.Cell::of).toList()))
            .toList();
    return rows.isEmpty() ? List.of() : List.of(Passage.Table.of(name, ACTION_COLUMNS, rows));
  }

  /** Adds the business unit's notes to an item, before its actions. */
  static List<Passage> withNotes(List<Passage> recorded, String notes) {
    if (notes.isEmpty()) {
      return recorded;
    }
    List<Passage> passages = new ArrayList<>(recorded);
    passages.remove(NO_OUTCOME);
    boolean hasActions =
        !passages.isEmpty()
            && passages.get(passages.size() - 1) instanceof Passage.Table table
            && table.layout().columns().equals(ACTION_COLUMNS);
    boolean hasLabels =
        passages.stream()
            .anyMatch(
                passage -> passage instanceof Passage.Labelled || passage instanceof Passage.Panel);
    Passage words = new Passage.Words(notes);
    passages.add(
        passages.size() - (hasActions ? 1 : 0),
        hasLabels ? new Passage.Labelled(List.of(Row.named("Notes", words))) : words);
    return passages;
  }
}
