package org.candour.config.parser;

import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.schema.KeyGroup;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Days;
import org.candour.domain.time.InclusiveLimit;
import org.candour.domain.time.Limit;
import org.candour.domain.time.MinimumGap;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.TimeWindow;
import org.candour.domain.time.UntilTime;

/** Parses a step's time limits, written inline in the step or as a list. */
final class TimeLimitParser {

  private static final String OFFICE = "closed office days count";

  private final FrameworkParseContext context;
  private final StepSymbolTable steps;
  private final TimeAmountParser amounts;
  private final AnchorParser anchors;

  TimeLimitParser(FrameworkParseContext context, StepSymbolTable steps, String ownStep) {
    this.context = context;
    this.steps = steps;
    this.amounts = new TimeAmountParser(context);
    this.anchors = new AnchorParser(context, steps, ownStep);
  }

  /** Returns the limits, followed by any targets that accompany them. */
  List<TimeLimit> limits(YamlSection step, Rule rule) {
    List<TimeLimit> all = new ArrayList<>();
    List<TimeLimit> targets = new ArrayList<>();
    if (KeyGroup.TIME_LIMIT_SHAPES.keys().stream().anyMatch(step::peek)) {
      all.add(limit(step, rule, Optional.empty(), targets));
    } else {
      KeyGroup.TIME_LIMIT_SHAPES.keys().forEach(step::has);
    }
    for (YamlNode item : step.items("limits")) {
      all.add(
          YamlSection.read(
              item,
              context.frameworkErrors(),
              s -> limit(s, context.rules().optionalRule(s).orElse(rule), when(s), targets)));
    }
    all.addAll(targets);
    return all;
  }

  /**
   * Parses the condition on a listed limit. {@code at least} and {@code not before} apply to every
   * case and cannot have one.
   */
  private Optional<Criterion> when(YamlSection limit) {
    Optional<Criterion> when = new CriterionParser(context, steps).parseOptional(limit, "when");
    for (String ahead : List.of("at least", "not before")) {
      if (when.isPresent() && limit.peek(ahead)) {
        limit.reportError(Kind.NOT_TOGETHER, "when", ahead);
      }
    }
    return when;
  }

  private TimeLimit limit(
      YamlSection section, Rule rule, Optional<Criterion> when, List<TimeLimit> targets) {
    TimeLimitShape shape = shape(section);
    boolean target =
        section
            .optionalText("target")
            .map(
                text ->
                    target(text, section, new TimeLimit(rule, shape, true, none(), when), targets))
            .orElse(false);
    return new TimeLimit(
        rule, shape, target, new ExtensionParser(context).extension(section, rule), when);
  }

  private static Optional<TimeLimit.Extension> none() {
    return Optional.empty();
  }

  /**
   * Returns whether the limit itself is only a target. An amount instead adds a separate target,
   * counted from the same event.
   */
  private boolean target(
      YamlNode.Text text, YamlSection section, TimeLimit limit, List<TimeLimit> targets) {
    Optional<Limit> aim = amounts.target(text);
    if (aim.isEmpty()) {
      return text.text().equals("yes");
    }
    if (!(limit.shape() instanceof TimeLimitShape.Within within)) {
      section.reportError(Kind.NOT_TOGETHER, "target: " + text.text(), "this type of deadline");
      return false;
    }
    try {
      new TimeWindow(aim.get(), within.limit());
      TimeLimitShape sooner = new TimeLimitShape.Within(aim.get(), within.anchor());
      targets.add(new TimeLimit(limit.rule(), sooner, true, none(), limit.onlyWhen()));
    } catch (IllegalArgumentException e) {
      section.reportError(
          Kind.TARGET_TOO_LATE, aim.get().displayText(), within.limit().displayText());
    }
    return false;
  }

  private TimeLimitShape shape(YamlSection section) {
    if (section.has("set by case")) {
      return new TimeLimitShape.SetByCase(section.text("set by case"));
    }
    if (section.has("earliest of")) {
      return earliest(section);
    }
    if (section.has("every")) {
      return recurring(section);
    }
    if (section.has("not between")) {
      return section
          .optionalText("not between")
          .<TimeLimitShape>map(text -> new TimeLimitShape.NotBetween(amounts.between(text)))
          .orElseGet(() -> within(section));
    }
    if (section.has("not on")) {
      return new TimeLimitShape.NotOn(weekdays(section));
    }
    if (section.has("only on")) {
      return new TimeLimitShape.NotOn(
          KeywordSet.ONLY_ON.of(section.optionalText("only on"), context.frameworkErrors()));
    }
    return counted(section);
  }

  private Set<DayOfWeek> weekdays(YamlSection section) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    section
        .texts("not on")
        .forEach(
            text -> days.add(KeywordSet.WEEKDAYS.of(Optional.of(text), context.frameworkErrors())));
    if (section.items("not on").isEmpty()) {
      section.reportError(Kind.NO_PARTS, "not on");
    }
    if (days.isEmpty() || days.size() == DayOfWeek.values().length) {
      if (!days.isEmpty()) {
        section.reportError(Kind.NOT_TOGETHER, "not on", "every day of the week");
      }
      return Set.of(DayOfWeek.SUNDAY);
    }
    return days;
  }

  /** Parses the kinds of limit that have an amount and an event. */
  private TimeLimitShape counted(YamlSection section) {
    if (section.has("between")) {
      return section
          .optionalText("between")
          .<TimeLimitShape>map(
              text -> new TimeLimitShape.Between(amounts.window(text), anchors.of(section)))
          .orElseGet(() -> within(section));
    }
    if (section.has("at least")) {
      return new TimeLimitShape.Ahead(
          new MinimumGap(officeDays(section, days(section, "at least"))), anchors.before(section));
    }
    if (section.has("not within")) {
      return new TimeLimitShape.NotNear(
          days(section, "not within"), anchors.of(section), section.flag("each year", false));
    }
    return section
        .optionalText("not before")
        .<TimeLimitShape>map(
            t ->
                new TimeLimitShape.NotBefore(
                    new MinimumGap(officeDays(section, amounts.amount(t))), anchors.of(section)))
        .orElseGet(() -> within(section));
  }

  private Limit days(YamlSection section, String key) {
    return section.optionalText(key).map(amounts::days).orElse(new Days(0));
  }

  /**
   * Counts office closure days as working days if the section says so, as for a statutory limit.
   */
  private static Limit officeDays(YamlSection section, Limit limit) {
    if (!section.flag(OFFICE, false) || limit.equals(new Days(0))) {
      return limit; // Zero is also the fallback for an unparseable amount.
    }
    if (!OfficeDaysCount.inWorkingDays(limit)) {
      section.reportError(Kind.NOT_TOGETHER, OFFICE, limit.displayText());
      return limit;
    }
    return new OfficeDaysCount(limit);
  }

  private TimeLimitShape earliest(YamlSection section) {
    if (section.items("earliest of").isEmpty()) {
      section.reportError(Kind.NO_PARTS, "earliest of");
    }
    return new TimeLimitShape.Earliest(section.sections("earliest of", this::within));
  }

  private TimeLimitShape recurring(YamlSection section) {
    DeadlineAnchor from = anchors.of(section);
    boolean rolling = section.flag("from the last time", false);
    Optional<String> until = section.optionalText("until").map(steps::check);
    return section
        .optionalText("every")
        .<TimeLimitShape>map(
            text -> new TimeLimitShape.Again(amounts.every(text, rolling), from, until))
        .orElseGet(() -> within(section));
  }

  private TimeLimitShape.Within within(YamlSection section) {
    if (section.has("at least")) {
      return new TimeLimitShape.Within(
          amounts.countedBack(officeDays(section, days(section, "at least"))),
          anchors.before(section));
    }
    if (section.has("by") && section.node("by").orElse(null) instanceof YamlNode.Keys keys) {
      return new TimeLimitShape.Within(
          byTime(section, new Days(0)),
          YamlSection.read(keys, context.frameworkErrors(), anchors::answered));
    }
    Optional<YamlNode.Text> by = section.optionalText("by");
    if (by.isPresent()) {
      return by(by.get(), section);
    }
    return section
        .requiredText("within")
        .map(
            text ->
                new TimeLimitShape.Within(
                    byTime(section, withCountedDays(section, amounts.amount(text))),
                    anchors.of(section)))
        .orElseGet(() -> new TimeLimitShape.Within(new Days(0), anchors.referral()));
  }

  /** Parses {@code by}: a numbered day or a meeting. */
  private TimeLimitShape.Within by(YamlNode.Text by, YamlSection section) {
    return AnchorParser.isMeeting(by.text())
        ? new TimeLimitShape.Within(byTime(section, new Days(0)), anchors.named(by))
        : new TimeLimitShape.Within(
            byTime(section, officeDays(section, amounts.day(by))), anchors.of(section));
  }

  /** Applies the keys that say which days count. They are the same in and outside a review. */
  static Limit withCountedDays(YamlSection section, Limit amount) {
    Limit limit = officeDays(section, amount);
    boolean including = section.flag("including the day", false);
    if (including && limit.endsAtExactTime()) {
      section.reportError(Kind.NOT_TOGETHER, "including the day", limit.displayText());
      return limit;
    }
    return including ? new InclusiveLimit(limit) : limit;
  }

  private Limit byTime(YamlSection section, Limit limit) {
    Optional<LocalTime> time = section.optionalText("by time").flatMap(amounts::time);
    if (time.isPresent() && limit.endsAtExactTime()) {
      section.reportError(Kind.NOT_TOGETHER, "by time", limit.displayText());
      return limit;
    }
    return time.<Limit>map(at -> new UntilTime(limit, at)).orElse(limit);
  }
}
