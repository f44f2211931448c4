package org.candour.config.parser;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.frequency.AfterOccasion;
import org.candour.domain.body.frequency.CalendarPeriodFrequency;
import org.candour.domain.body.frequency.FixedInterval;
import org.candour.domain.body.frequency.Frequency;
import org.candour.domain.body.frequency.InMonths;
import org.candour.domain.body.frequency.RollingPeriodFrequency;
import org.candour.domain.body.frequency.WhileLive;
import org.candour.domain.time.CalendarCycle;
import org.candour.domain.time.Days;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.Limit;
import org.candour.domain.time.Recurrence;

/** Parses the frequency of a meeting or duty that belongs to no review. */
public final class FrequencyParser {
  private final FrameworkParseContext context;
  private final TimeAmountParser amounts;

  public FrequencyParser(FrameworkParseContext context) {
    this.context = context;
    this.amounts = new TimeAmountParser(context);
  }

  /** Parses one frequency, or a minimum count together with its usual months. */
  public List<Frequency> frequencies(YamlSection section) {
    if (section.has("within")) {
      return List.of(after(section));
    }
    if (section.has("every")) {
      return List.of(every(section));
    }
    return section.has("in") ? List.of(months(section, "in", false)) : counted(section);
  }

  /** Parses the start date; empty means the framework's effective date. */
  public Optional<LocalDate> since(YamlSection section) {
    return section.optionalText("since").map(this::since);
  }

  private LocalDate since(YamlNode.Text text) {
    LocalDate day = FrameworkDateParser.parse(text, context.frameworkErrors());
    if (day.getYear() < EventTime.FIRST_YEAR || day.getYear() > EventTime.LAST_YEAR) {
      context.report(text.location(), Kind.NO_SUCH_DAY, text.text());
      return LocalDate.EPOCH;
    }
    return day;
  }

  private Frequency after(YamlSection section) {
    Optional<YamlNode.Text> within = section.optionalText("within");
    Optional<YamlNode.Text> after = section.requiredText("after");
    String id = after.map(text -> context.names().check(SymbolKind.OCCASION, text)).orElse("");
    Limit limit = within.map(amounts::days).orElse(new Days(0));
    return new AfterOccasion(
        id,
        context.names().displayName(SymbolKind.OCCASION, id),
        TimeLimitParser.withCountedDays(section, limit));
  }

  private Frequency every(YamlSection section) {
    boolean rolling = section.flag("from the last time", false);
    Recurrence recurrence =
        section
            .optionalText("every")
            .map(text -> amounts.every(text, rolling))
            .orElse(new Recurrence(new Days(1), false));
    Optional<YamlNode.Text> live = section.optionalText("while live");
    return live.map(text -> context.names().check(SymbolKind.REVIEW, text))
        .<Frequency>map(
            id -> new WhileLive(id, context.names().displayName(SymbolKind.REVIEW, id), recurrence))
        .orElse(new FixedInterval(recurrence));
  }

  private List<Frequency> counted(YamlSection section) {
    int atLeast = section.requiredText("at least").map(context::count).orElse(1);
    List<Frequency> all = new ArrayList<>();
    if (section.has("in any")) {
      section
          .optionalText("in any")
          .map(text -> amounts.every(text, false).period())
          .ifPresent(period -> all.add(new RollingPeriodFrequency(atLeast, period)));
    } else {
      all.add(inEach(section, atLeast));
    }
    if (section.has("usually in")) {
      all.add(months(section, "usually in", true));
    }
    return all;
  }

  private Frequency inEach(YamlSection section, int atLeast) {
    Optional<YamlNode.Text> called = section.requiredText("in each");
    int months = KeywordSet.PERIODS.of(called, context.frameworkErrors());
    Month begins =
        KeywordSet.MONTHS.of(section.optionalText("beginning in"), context.frameworkErrors());
    return new CalendarPeriodFrequency(
        atLeast, new CalendarCycle(months, begins), called.map(YamlNode.Text::text).orElse("year"));
  }

  private Frequency months(YamlSection section, String key, boolean usually) {
    return new InMonths(MonthListParser.of(section, key, context), usually);
  }
}
