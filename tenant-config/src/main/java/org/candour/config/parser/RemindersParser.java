package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.rule.Rule;

/**
 * Parses the reminder schedule of a framework or of one step, including any additional recipients.
 */
public record RemindersParser(FrameworkParseContext context) {
  private static final String RUNGS = "rungs";
  private static final String BEFORE = "working days before";
  private static final String AFTER = "working days after";

  /** Parses {@code reminders}; empty if the key is absent. */
  public Optional<ReminderSchedule> reminders(YamlSection section) {
    return section.subsection("reminders", this::schedule);
  }

  private ReminderSchedule schedule(YamlSection section) {
    Rule rule = context.rules().of(section);
    section.required(RUNGS);
    List<Reminder> all = section.sections(RUNGS, this::reminder);
    if (all.isEmpty() && section.peek(RUNGS)) {
      section.reportError(Kind.NO_PARTS, RUNGS);
    }
    return new ReminderSchedule(Optional.of(rule), all);
  }

  private Reminder reminder(YamlSection section) {
    if (!section.has(AFTER)) {
      return Reminder.before(section.required(BEFORE).map(node -> days(section, node)).orElse(1));
    }
    return new Reminder(
        section.node(AFTER).map(node -> days(section, node)).orElse(1),
        true,
        new OwnerParser(context).all(section, "tells"),
        section.flag("of the agency that owes it", false));
  }

  private int days(YamlSection section, YamlNode node) {
    return section.text(node).map(context::count).orElse(1);
  }
}
