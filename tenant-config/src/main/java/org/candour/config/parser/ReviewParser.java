package org.candour.config.parser;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Prohibition;
import org.candour.domain.pathway.ReferralWarning;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.rule.Rule;

/** Parses a review type: its tests, referral and steps. */
public record ReviewParser(FrameworkParseContext context) {

  public java.util.Map<String, ReviewType> reviews(YamlSection root) {
    return root.entries(
        "reviews", node -> review(node, new StepSymbolTable(node, context.names())));
  }

  private ReviewType review(YamlNode node, StepSymbolTable steps) {
    return YamlSection.read(node, context.frameworkErrors(), section -> review(section, steps));
  }

  private ReviewType review(YamlSection section, StepSymbolTable steps) {
    CriterionParser criteria = new CriterionParser(context);
    Rule rule = context.rules().of(section);
    StepParser step = new StepParser(context, steps, StepLabelParser.ofReview(context, section));
    MatterParser matters = new MatterParser(context, steps);
    Optional<MatterType> matter = matters.matter(section, rule);
    String name = section.text("name");
    String concept = section.text("concept");
    Optional<Criterion> cases = criteria.parseOptional(section, "for");
    List<WeightedCriterion> tests = List.copyOf(section.subsections("tests", this::test).values());
    return new ReviewType(
        section.id(),
        name,
        concept,
        rule,
        cases,
        tests,
        section
            .required("referral")
            .map(n -> YamlSection.read(n, context.frameworkErrors(), this::referral))
            .map(referral -> matter.map(type -> matters.opening(referral, type)).orElse(referral))
            .orElse(
                new ReviewType.Referral(
                    rule, List.of(), Set.of(), List.of(), Optional.empty(), List.of())),
        List.copyOf(section.subsections("steps", step::step).values()),
        List.copyOf(section.subsections("prohibits", s -> prohibition(s, steps)).values()),
        section
            .optionalText("until")
            .map(text -> FrameworkDateParser.parse(text, context.frameworkErrors())),
        step.blind(),
        section.optionalString("otherwise"),
        step.mails(),
        section.subsection("report", this::report),
        matter,
        section.texts("measured by").stream().map(steps::check).toList());
  }

  private Prohibition prohibition(YamlSection section, StepSymbolTable steps) {
    return new Prohibition(
        context.rules().of(section),
        section.text("name"),
        new CriterionParser(context).parseOptional(section, "when"),
        new StepOutcomeParser(Optional.of(steps)).moves(section, "steps"));
  }

  private WeightedCriterion test(YamlSection section) {
    return new WeightedCriterion(
        context.rules().of(section),
        section.text("name"),
        KeywordSet.STRENGTHS.of(section.requiredText("strength"), context.frameworkErrors()),
        new CriterionParser(context).parseInline(section));
  }

  /**
   * Reports a time limit written on the referral itself. It belongs on a duty marked {@code done by
   * referral}.
   */
  private static void rejectTimeLimit(YamlSection section) {
    Stream.of("limits", "within", "between", "earliest of")
        .filter(section::peek)
        .findFirst()
        .ifPresent(
            key -> {
              section.suggestForMisplacedKey(
                  key,
                  "Add a duty under “steps” with “done by referral: yes”, and set the deadline"
                      + " there.");
              List.of("of", "target", "extension").stream()
                  .filter(section::peek)
                  .forEach(section::has);
            });
  }

  private ReviewType.Referral referral(YamlSection section) {
    rejectTimeLimit(section);
    section.optionalText("event");
    Set<String> facts = new LinkedHashSet<>();
    section.texts("facts").forEach(id -> facts.add(context.names().check(SymbolKind.FACT, id)));
    return new ReviewType.Referral(
        context.rules().of(section),
        new OwnerParser(context).all(section, "by"),
        facts,
        new QuestionListParser(context).questions(section, Set.of()),
        section.optionalText("reason").map(context.rules()::resolve),
        section.sections("warnings", this::warning));
  }

  private ReferralWarning warning(YamlSection section) {
    return new ReferralWarning(
        context.rules().of(section),
        section.text("advice"),
        new CriterionParser(context).parseOptional(section, "when"));
  }

  /** Parses the report that a review sends to an outside body. */
  private ReportTemplate report(YamlSection section) {
    OwnerParser owners = new OwnerParser(context);
    section.required("sections");
    List<ReportTemplate.Section> sections =
        List.copyOf(section.subsections("sections", this::reportSection).values());
    return new ReportTemplate(
        section.text("name"),
        section.requiredText("to").map(owners::recipient).orElse(new Owner.Outside("")),
        section.optionalString("address"),
        section.optionalString("their reference"),
        requiredIds(section, "decided at"),
        requiredIds(section, "sent at"),
        section.optionalText("signed off by").map(owners::owner),
        section.optionalString("key events in"),
        section.strings("summary"),
        section.entries("labels", node -> section.text(node).map(YamlNode.Text::text).orElse("")),
        sections,
        UndeclaredMeanings.keyEventsSection(sections));
  }

  private ReportTemplate.Section reportSection(YamlSection section) {
    context.names().checkIdFormat(section);
    return new ReportTemplate.Section(
        section.id(),
        section.text("name"),
        section.optionalString("hint"),
        section.texts("shows").stream()
            .map(
                text -> KeywordSet.REPORT_LISTINGS.of(Optional.of(text), context.frameworkErrors()))
            .toList(),
        section.strings("drafted from"),
        section.strings("covers"),
        section.flag("optional", false),
        section.flag("needs text", false));
  }

  private static List<String> requiredIds(YamlSection section, String key) {
    section.required(key);
    return section.strings(key);
  }
}
