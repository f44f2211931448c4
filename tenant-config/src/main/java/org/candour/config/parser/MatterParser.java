package org.candour.config.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.rule.Rule;

/** Parses the keys that make a review type a matter. */
record MatterParser(FrameworkParseContext context, StepSymbolTable steps) {
  private static final String PREFIX = "reference prefix";
  private static final String ACTIONS = "holds meeting actions";
  private static final String AUDIT = "scrutiny audit";
  private static final String DIARY = "scrutiny diary";
  private static final List<String> KEYS =
      List.of(
          PREFIX,
          "register",
          "columns",
          "score",
          "next agenda",
          ACTIONS,
          "period report",
          AUDIT,
          DIARY,
          AuditParser.KEY);

  Optional<MatterType> matter(YamlSection section, Rule rule) {
    boolean matter = section.flag("matter", false);
    Optional<YamlNode.Text> prefix = section.optionalText(PREFIX);
    prefix
        .filter(text -> !text.text().matches("[A-Z]{2,10}"))
        .ifPresent(text -> context.reportBadValue(text, "2 to 10 capital letters"));
    MatterType type =
        new MatterType(
            prefix.map(YamlNode.Text::text).orElse(""),
            section
                .optionalString("register")
                .orElseGet(() -> context.names().displayName(SymbolKind.REVIEW, section.id())),
            section.strings("columns"),
            section.strings("score"),
            section.texts("next agenda").stream().map(steps::checkDecision).toList(),
            section.flag(ACTIONS, false),
            section.subsection("period report", new PeriodReportParser(context)::report),
            scrutiny(section),
            section.subsection(AuditParser.KEY, new AuditParser(context, rule)::rules));
    if (!matter) {
      KEYS.stream()
          .filter(section::peek)
          .forEach(
              key ->
                  section.reportError(
                      FrameworkError.Kind.NOT_TOGETHER, key, "a review without “matter: yes”"));
    } else if (prefix.isEmpty()) {
      section.reportError(
          FrameworkError.Kind.NOT_TOGETHER, "matter: yes", "a type that has no “" + PREFIX + "”");
    }
    return matter ? Optional.of(type) : Optional.empty();
  }

  private ScrutinyRules scrutiny(YamlSection section) {
    boolean diary = section.flag(DIARY, false);
    return section
        .subsection(
            AUDIT,
            audit ->
                new ScrutinyRules(
                    audit.requiredText("submitted at").map(steps::check),
                    new QuestionListParser(context).questions(audit, Set.of()),
                    diary))
        .orElse(new ScrutinyRules(Optional.empty(), List.of(), diary));
  }

  /** Puts the built-in questions first, unless the framework words them itself. */
  ReviewType.Referral opening(ReviewType.Referral referral, MatterType matter) {
    List<Field> fields = new ArrayList<>();
    fields.add(
        new Field(
            MatterType.TITLE,
            "Title",
            Optional.of("Do not include anyone’s name."),
            FieldKind.TEXT,
            List.of(),
            true));
    if (matter.holdsMeetingActions()) {
      List<Option> bodies =
          context.names().ids(SymbolKind.BODY).entrySet().stream()
              .map(body -> new Option(body.getKey(), body.getValue()))
              .toList();
      fields.add(
          new Field(MatterType.GROUP, "Group", Optional.empty(), FieldKind.CHOICE, bodies, false));
      fields.add(
          new Field(MatterType.YEAR, "Year", Optional.empty(), FieldKind.NUMBER, List.of(), false));
    }
    if (matter.periodReport().isPresent()) {
      fields.add(
          new Field(
                  PeriodReportTemplate.PERIOD_DATE,
                  "A date in the period that it covers",
                  Optional.of("Leave this blank for the last period that has ended."),
                  FieldKind.DAY,
                  List.of(),
                  false)
              .allowingFuture());
    }
    Stream<PathwayQuestion> builtIn =
        fields.stream()
            .filter(
                field ->
                    referral.questions().stream()
                        .noneMatch(ask -> ask.field().id().equals(field.id())))
            .map(
                field ->
                    new PathwayQuestion(
                        field,
                        Optional.of(referral.rule())
                            .filter(rule -> !field.id().equals(PeriodReportTemplate.PERIOD_DATE)),
                        Set.of(),
                        Optional.empty(),
                        Set.of()));
    return new ReviewType.Referral(
        referral.rule(),
        referral.by(),
        referral.facts(),
        Stream.concat(builtIn, referral.questions().stream()).toList(),
        referral.reasonRule(),
        referral.warnings());
  }
}
