package org.candour.config.part;

import java.util.List;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.pathway.ReminderLadder;
import org.candour.pathway.ReminderLadder.Reminder;
import org.candour.rule.Rule;

/**
 * Parses the reminder schedule of a framework or of one step, including any additional recipients.
 */
public final class RemindersPart {
  private static final String RUNGS = "rungs";
  private static final String BEFORE = "working days before";
  private static final String AFTER = "working days after";

  private final PartContext known;

  public RemindersPart(PartContext known) {
    this.known = known;
  }

  /** Parses {@code reminders}; empty if the key is absent. */
  public Optional<ReminderLadder> reminders(Section section) {
    return section.in("reminders", this::ladder);
  }

  private ReminderLadder ladder(Section section) {
    Rule rule = known.rules().of(section);
    section.needed(RUNGS);
    List<Reminder> all =
        section.items(RUNGS).stream()
            .map(node -> Section.read(node, known.defects(), this::reminder))
            .toList();
    if (all.isEmpty() && section.holds(RUNGS)) {
      section.missing(Kind.NO_PARTS, RUNGS);
    }
    return new ReminderLadder(Optional.of(rule), all);
  }

  private Reminder reminder(Section section) {
    if (!section.has(AFTER)) {
      return Reminder.before(section.needed(BEFORE).map(node -> days(section, node)).orElse(1));
    }
    return new Reminder(
        section.node(AFTER).map(node -> days(section, node)).orElse(1),
        true,
        new OwnerPart(known).all(section, "tells"),
        section.yes("of the agency that owes it", false));
  }

  private int days(Section section, Node node) {
    Optional<Node.Text> text = section.text(node);
    if (text.isPresent() && !text.get().text().matches("[1-9][0-9]?")) {
      known
          .defects()
          .add(
              text.get().place(), Kind.BAD_VALUE, text.get().text(), "a whole number from 1 to 99");
      return 1;
    }
    return text.map(its -> Integer.parseInt(its.text())).orElse(1);
  }
}
