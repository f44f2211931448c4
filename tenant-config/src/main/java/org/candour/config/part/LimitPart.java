package org.candour.config.part;

import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.criteria.Criterion;
import org.candour.pathway.Anchor;
import org.candour.pathway.Shape;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Rule;
import org.candour.time.AtLeastBefore;
import org.candour.time.Days;
import org.candour.time.Including;
import org.candour.time.Limit;
import org.candour.time.OfficeDaysCount;
import org.candour.time.UntilTime;
import org.candour.time.Window;

/** Parses a step's time limits, written inline in the step or as a list. */
final class LimitPart {
  private static final List<String> SHAPES =
      List.of(
          "within",
          "by",
          "between",
          "not before",
          "at least",
          "not within",
          "not between",
          "not on",
          "only on",
          "every",
          "earliest of",
          "set by case");

  private static final String OFFICE = "closed office days count";

  private final PartContext known;
  private final StepNames steps;
  private final LimitText amounts;
  private final AnchorPart anchors;

  LimitPart(PartContext known, StepNames steps) {
    this.known = known;
    this.steps = steps;
    this.amounts = new LimitText(known);
    this.anchors = new AnchorPart(known, steps);
  }

  /** Returns the limits, followed by any targets that accompany them. */
  List<TimeLimit> limits(Section step, Rule rule) {
    List<TimeLimit> all = new ArrayList<>();
    List<TimeLimit> targets = new ArrayList<>();
    if (SHAPES.stream().anyMatch(step::holds)) {
      all.add(limit(step, rule, Optional.empty(), targets));
    } else {
      SHAPES.forEach(step::has);
    }
    for (Node item : step.items("limits")) {
      all.add(
          Section.read(
              item,
              known.defects(),
              s -> limit(s, known.rules().maybe(s).orElse(rule), when(s), targets)));
    }
    all.addAll(targets);
    return all;
  }

  /**
   * Parses the condition on a listed limit. {@code at least} and {@code not before} apply to every
   * case and cannot have one.
   */
  private Optional<Criterion> when(Section limit) {
    Optional<Criterion> when = new CriterionPart(known, steps).maybe(limit, "when");
    for (String ahead : List.of("at least", "not before")) {
      if (when.isPresent() && limit.holds(ahead)) {
        limit.missing(Kind.NOT_TOGETHER, "when", ahead);
      }
    }
    return when;
  }

  private TimeLimit limit(
      Section section, Rule rule, Optional<Criterion> when, List<TimeLimit> targets) {
    Shape shape = shape(section);
    boolean target =
        section
            .maybe("target")
            .map(
                text ->
                    target(text, section, new TimeLimit(rule, shape, true, none(), when), targets))
            .orElse(false);
    return new TimeLimit(
        rule, shape, target, new ExtensionPart(known).extension(section, rule), when);
  }

  private static Optional<TimeLimit.Extension> none() {
    return Optional.empty();
  }

  /**
   * Returns whether the limit itself is only a target. An amount instead adds a separate target,
   * counted from the same event.
   */
  private boolean target(
      Node.Text text, Section section, TimeLimit limit, List<TimeLimit> targets) {
    Optional<Limit> aim = amounts.aim(text);
    if (aim.isEmpty()) {
      return text.text().equals("yes");
    }
    if (!(limit.shape() instanceof Shape.Within within)) {
      section.missing(Kind.NOT_TOGETHER, "target: " + text.text(), "such a limit");
      return false;
    }
    try {
      new Window(aim.get(), within.limit());
      Shape sooner = new Shape.Within(aim.get(), within.anchor());
      targets.add(new TimeLimit(limit.rule(), sooner, true, none(), limit.onlyWhen()));
    } catch (IllegalArgumentException e) {
      section.missing(Kind.TARGET_TOO_LATE, aim.get().words(), within.limit().words());
    }
    return false;
  }

  private Shape shape(Section section) {
    if (section.has("set by case")) {
      return new Shape.SetByCase(section.text("set by case"));
    }
    if (section.has("earliest of")) {
      return earliest(section);
    }
    if (section.has("every")) {
      return again(section);
    }
    if (section.has("not between")) {
      return section
          .maybe("not between")
          .<Shape>map(text -> new Shape.NotBetween(amounts.between(text)))
          .orElseGet(() -> within(section));
    }
    if (section.has("not on")) {
      return new Shape.NotOn(weekdays(section));
    }
    if (section.has("only on")) {
      return new Shape.NotOn(WordSet.ONLY_ON.of(section.maybe("only on"), known.defects()));
    }
    return counted(section);
  }

  private Set<DayOfWeek> weekdays(Section section) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    section
        .texts("not on")
        .forEach(text -> days.add(WordSet.WEEKDAYS.of(Optional.of(text), known.defects())));
    if (section.items("not on").isEmpty()) {
      section.missing(Kind.NO_PARTS, "not on");
    }
    if (days.isEmpty() || days.size() == DayOfWeek.values().length) {
      if (!days.isEmpty()) {
        section.missing(Kind.NOT_TOGETHER, "not on", "every day of the week");
      }
      return Set.of(DayOfWeek.SUNDAY);
    }
    return days;
  }

  /** Parses the kinds of limit that have an amount and an event. */
  private Shape counted(Section section) {
    if (section.has("between")) {
      return section
          .maybe("between")
          .<Shape>map(text -> new Shape.Between(amounts.window(text), anchors.of(section)))
          .orElseGet(() -> within(section));
    }
    if (section.has("at least")) {
      return new Shape.Ahead(
          new AtLeastBefore(officeDays(section, days(section, "at least"))),
          anchors.before(section));
    }
    if (section.has("not within")) {
      return new Shape.NotNear(
          days(section, "not within"), anchors.of(section), section.yes("each year", false));
    }
    return section
        .maybe("not before")
        .<Shape>map(
            t ->
                new Shape.NotBefore(
                    new AtLeastBefore(officeDays(section, amounts.amount(t))), anchors.of(section)))
        .orElseGet(() -> within(section));
  }

  private Limit days(Section section, String key) {
    return section.maybe(key).map(amounts::days).orElse(new Days(0));
  }

  /**
   * Counts office closure days as working days if the section says so, as for a statutory limit.
   */
  private static Limit officeDays(Section section, Limit limit) {
    if (!section.yes(OFFICE, false) || limit.equals(new Days(0))) {
      return limit; // Zero is also the fallback for an unparseable amount.
    }
    if (!OfficeDaysCount.inWorkingDays(limit)) {
      section.missing(Kind.NOT_TOGETHER, OFFICE, limit.words());
      return limit;
    }
    return new OfficeDaysCount(limit);
  }

  private Shape earliest(Section section) {
    if (section.items("earliest of").isEmpty()) {
      section.missing(Kind.NO_PARTS, "earliest of");
    }
    return new Shape.Earliest(
        section.items("earliest of").stream()
            .map(item -> Section.read(item, known.defects(), this::within))
            .toList());
  }

  private Shape again(Section section) {
    Anchor from = anchors.of(section);
    boolean rolling = section.yes("from the last time", false);
    Optional<String> until = section.maybe("until").map(steps::check);
    return section
        .maybe("every")
        .<Shape>map(text -> new Shape.Again(amounts.every(text, rolling), from, until))
        .orElseGet(() -> within(section));
  }

  private Shape.Within within(Section section) {
    if (section.has("at least")) {
      return new Shape.Within(
          amounts.back(officeDays(section, days(section, "at least"))), anchors.before(section));
    }
    Optional<Node.Text> by = section.maybe("by");
    if (by.isPresent()) {
      return by(by.get(), section);
    }
    return section
        .needed("within")
        .flatMap(section::text)
        .map(
            text ->
                new Shape.Within(
                    exactly(section, officeDays(section, amounts.amount(text))),
                    anchors.of(section)))
        .orElseGet(() -> new Shape.Within(new Days(0), anchors.referral()));
  }

  /** Parses {@code by}: a numbered day or a meeting. */
  private Shape.Within by(Node.Text by, Section section) {
    return AnchorPart.isMeeting(by.text())
        ? new Shape.Within(byTime(section, new Days(0)), anchors.named(by))
        : new Shape.Within(
            byTime(section, officeDays(section, amounts.day(by))), anchors.of(section));
  }

  /** Applies {@code including the day} and the time at which the last day ends. */
  private Limit exactly(Section section, Limit limit) {
    boolean including = section.yes("including the day", false);
    if (including && limit.toTheMoment()) {
      section.missing(Kind.NOT_TOGETHER, "including the day", limit.words());
      return limit;
    }
    return byTime(section, including ? new Including(limit) : limit);
  }

  private Limit byTime(Section section, Limit limit) {
    Optional<LocalTime> time = section.maybe("by time").flatMap(amounts::time);
    if (time.isPresent() && limit.toTheMoment()) {
      section.missing(Kind.NOT_TOGETHER, "by time", limit.words());
      return limit;
    }
    return time.<Limit>map(at -> new UntilTime(limit, at)).orElse(limit);
  }
}
