package org.candour.config.form;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlLayout;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;

/**
 * The items in a document that a form can offer as options, by display name, so that users need not
 * know ids.
 */
public final class ReferenceOptions {
  private static final String REFERRAL = "referral";

  private static final Map<String, String> GROUP_LABELS =
      Map.of(
          "agencies", "Organisations",
          "posts", "Roles",
          "bodies", "Boards, panels and groups",
          "tags", "Shared names",
          "outside", "External organisations",
          "reviews", "Types of review",
          "ladders", "Escalation routes",
          "occasions", "Events",
          "facts", "Case details",
          "appointment asks", "Declarations");

  private final YamlLayout layout;
  private final String yaml;
  private PolicyNode root = PolicyNode.MISSING;
  private Optional<Framework> framework = Optional.empty();

  /** Takes the whole document and its text, which is parsed only to put steps in order. */
  ReferenceOptions(YamlLayout layout, String yaml) {
    this.layout = layout;
    this.yaml = yaml;
  }

  /** Copies the document on first use, because many callers need only a few paths. */
  synchronized PolicyNode root() {
    if (!root.exists()) {
      root = layout.node(PolicyPath.ROOT);
    }
    return root;
  }

  /** Returns as much of the framework as can be read. One form asks for it many times. */
  synchronized Optional<Framework> framework() {
    if (framework.isEmpty()) {
      framework = ParsedDraft.of(yaml, UploadContext.unknown()).lenientFramework();
    }
    return framework;
  }

  /** Returns the options of the given kinds that the section at this path may refer to. */
  public List<PolicyFormOption> options(List<String> kinds, PolicyPath at, PolicyNode part) {
    List<PolicyFormOption> all = kinds.stream().flatMap(kind -> ofKind(kind, at, part)).toList();
    Map<String, Long> uses =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    option -> option.label().toLowerCase(Locale.UK), Collectors.counting()));
    return all.stream()
        .map(
            option ->
                uses.getOrDefault(option.label().toLowerCase(Locale.UK), 0L) > 1
                    ? qualified(option)
                    : option)
        .toList();
  }

  /** Returns the options of kinds that are the same throughout the policy. */
  public List<PolicyFormOption> options(String... kinds) {
    return options(List.of(kinds), PolicyPath.ROOT, PolicyNode.MISSING);
  }

  /** Tells an organisation from the type of organisation that has the same name. */
  private static PolicyFormOption qualified(PolicyFormOption option) {
    return option.group().equals(GROUP_LABELS.get("tags"))
        ? new PolicyFormOption(
            option.value(), option.label() + " (any organisation of this type)", option.group())
        : option;
  }

  /** Returns the usual categories of review, and any others that the policy uses. */
  private Stream<PolicyFormOption> concepts() {
    List<String> concepts =
        new ArrayList<>(
            FrameworkSchema.at(PolicyPath.of("reviews.any.concept")).texts("x-options"));
    members("reviews").forEach(review -> review.findText("concept").ifPresent(concepts::add));
    return concepts.stream()
        .distinct()
        .map(concept -> new PolicyFormOption(concept, Sentence.capitalise(concept), ""));
  }

  private Stream<PolicyNode> members(String collection) {
    return root().get(collection).children().stream();
  }

  private Stream<PolicyFormOption> ofKind(String kind, PolicyPath at, PolicyNode part) {
    return switch (kind) {
      case "chairs" -> all("bodies", "chair of ", name -> "The chair of the " + name, "Chairs");
      case "each" ->
          Stream.of(new PolicyFormOption("each involved agency", "Each involved organisation", ""));
      case "every" ->
          Stream.concat(
              Stream.of(
                  new PolicyFormOption("every agency", "Every organisation", ""),
                  new PolicyFormOption(
                      "every agency and involved organisation",
                      "Every organisation, and any school or other service that is involved",
                      "")),
              all("tags", "every ", name -> "Each of " + name, "Each organisation separately"));
      case REFERRAL -> Stream.of(new PolicyFormOption(REFERRAL, "The referral", ""));
      case "request" ->
          Stream.of(new PolicyFormOption("the request", "The request to each organisation", ""));
      case "delay" -> Stream.of(new PolicyFormOption("the delay", "The start of a delay", ""));
      case "any agency" -> Stream.of(new PolicyFormOption(kind, "Any of your organisations", ""));
      case "referrer" -> Stream.of(new PolicyFormOption("the referrer", "The referrer", ""));
      case "concepts" -> concepts();

      case "dates" -> dates();

      case "steps" -> steps(at, part, "", "Steps");
      case "planned" -> steps(at, part, "planned ", "Planned dates of steps");
      case "meetings" ->
          Stream.concat(
              all(
                  "bodies",
                  "next meeting of ",
                  name -> "The next meeting of the " + name,
                  "Meetings"),
              all(
                  "bodies",
                  "next meeting in the calendar of ",
                  name -> "The next scheduled meeting of the " + name,
                  "Meetings, whether or not the case is on the agenda"));
      case "answers" -> answers(at);
      case "its answers" -> ownAnswers(at, part);
      case "other questions" -> otherQuestions(at);
      case "coded questions" -> codedQuestions(at);
      case "facts" -> all(factsAt(at), "", n -> n, "");
      case "business", "seats" -> ofBody(at, kind);

      case "different agencies" ->
          Stream.of(new PolicyFormOption(kind, "From different organisations", ""));
      case "not set" -> Stream.of(new PolicyFormOption("not set", "Not set", ""));
      default -> all(kind, "", name -> name, GROUP_LABELS.getOrDefault(kind, ""));
    };
  }

  private Stream<PolicyFormOption> all(
      String kind, String before, UnaryOperator<String> called, String group) {
    return members(kind)
        .map(
            member ->
                new PolicyFormOption(
                    before + member.key(),
                    SectionNames.humanise(called.apply(SectionNames.label(member))),
                    group));
  }

  private Stream<PolicyFormOption> dates() {
    return members("facts")
        .filter(fact -> fact.text("takes").startsWith("date"))
        .map(fact -> new PolicyFormOption(fact.key(), SectionNames.label(fact), "Case details"));
  }

  /**
   * Returns the steps in scope for a section, or the steps of every review if it belongs to none.
   */
  private PolicyNode steps(PolicyPath at, PolicyNode part) {
    if (at.isWithin("case duties")) {
      return root().get("case duties");
    }
    String enclosing = at.isBelow(PolicyPath.of("reviews")) ? at.segments().get(1) : "";
    PolicyNode review = root().get("reviews").get(part.findText("review").orElse(enclosing));
    if (review.isMapping()) {
      return review.get("steps");
    }
    PolicyNode all = PolicyNode.empty();
    members("reviews")
        .flatMap(other -> other.get("steps").children().stream())
        .forEach(step -> all.putIfAbsent(step.key(), step));
    return all;
  }

  private Stream<PolicyFormOption> steps(
      PolicyPath at, PolicyNode part, String before, String group) {
    String prefix = before.isEmpty() ? "" : "Planned date of: ";
    return asDrawn(steps(at, part)).stream()
        .filter(step -> !at.endsWith(step.key()))
        .map(
            step ->
                new PolicyFormOption(
                    before + step.key(), prefix + SectionNames.label(step), group));
  }

  /** Returns the steps of a review type in the order of its diagram. */
  public List<PolicyNode> asDrawn(PolicyNode steps) {
    List<String> order =
        framework().stream()
            .flatMap(framework -> framework.pathways().stream())
            .filter(review -> PathwayGraph.stepsPath(review).equals(steps.path().text()))
            .flatMap(review -> PathwayLayout.of(review).steps().stream())
            .map(Step::id)
            .toList();
    return steps.children().stream()
        .sorted(Comparator.comparingInt(step -> order.indexOf(step.key())))
        .toList();
  }

  /** Returns the outcomes of the step that contains the section. */
  private Stream<PolicyFormOption> answers(PolicyPath at) {
    return at.ancestry().stream()
        .filter(PolicyPath::isStep)
        .flatMap(step -> KeyGroup.STEP_OUTCOMES.keys().stream().map(root.at(step)::get))
        .flatMap(outcomes -> outcomes.children().stream())
        .map(PolicyFormOption::of);
  }

  /** Returns the answers of a question, or of the fact that a condition tests. */
  private Stream<PolicyFormOption> ownAnswers(PolicyPath at, PolicyNode part) {
    PolicyNode facts = root().get(factsAt(at));
    if (part.has("fact")) {
      return answersOf(facts.get(part.text("fact")));
    }
    return answersOf(part.has("name") || part.has("takes") ? part : facts.get(at.key()));
  }

  /** A condition that rules out an appointment tests declarations instead of case details. */
  private static String factsAt(PolicyPath at) {
    return at.text().contains(".not if") ? "appointment asks" : "facts";
  }

  /** The questions of the same form as the one at this path, without that one. */
  private Stream<PolicyFormOption> otherQuestions(PolicyPath at) {
    PolicyNode questions =
        at.ancestry().stream()
            .filter(path -> path.key().equals("asks"))
            .findFirst()
            .map(root()::at)
            .orElse(PolicyNode.MISSING);
    return questions.children().stream()
        .filter(question -> !at.endsWith(question.key()))
        .map(PolicyFormOption::of);
  }

  /** The questions with a list of answers, in the types that a report's section covers. */
  private Stream<PolicyFormOption> codedQuestions(PolicyPath at) {
    List<ReviewType> types =
        framework().stream()
            .flatMap(read -> read.pathways().stream())
            .filter(type -> !type.isOfCase())
            .toList();
    List<String> covered =
        types.stream()
            .filter(type -> at.isBelow(PolicyPath.of(PathwayGraph.path(type))))
            .flatMap(type -> PeriodReportTemplate.of(type).stream())
            .flatMap(report -> report.sections().stream())
            .filter(section -> (at.text() + ".").contains(".sections." + section.id() + "."))
            .flatMap(section -> section.counts().stream())
            .toList();
    Map<String, PolicyFormOption> options = new LinkedHashMap<>();
    for (ReviewType type : types) {
      if (covered.isEmpty() || covered.contains(type.id())) {
        type.questions()
            .filter(question -> question.kind() == FieldKind.CHOICE)
            .forEach(
                question ->
                    options.putIfAbsent(
                        question.id(),
                        new PolicyFormOption(question.id(), question.label(), type.name())));
      }
    }
    return options.values().stream();
  }

  /** Returns the coded answers of a question. */
  static Stream<PolicyFormOption> answersOf(PolicyNode field) {
    if (field.get("one of").hasKeys()) {
      return field.get("one of").children().stream().map(PolicyFormOption::of);
    }
    return field.get("takes").is("yes or no")
        ? PolicyFormOption.YES_OR_NO.stream()
        : Stream.empty();
  }

  private Stream<PolicyFormOption> ofBody(PolicyPath at, String collection) {
    Stream<PolicyNode> bodies =
        at.isBelow(PolicyPath.of("bodies"))
            ? Stream.of(root().get("bodies").get(at.segments().get(1)))
            : members("bodies");
    return bodies
        .flatMap(body -> body.get(collection).children().stream())
        .map(PolicyFormOption::of);
  }

  /** Returns a value from the document with its ids replaced by display names. */
  public String withDisplayNames(String written) {
    return Sentence.capitalise(
        Stream.of(written.split(" ", -1))
            .map(word -> displayName(word).orElse(word))
            .collect(Collectors.joining(" ")));
  }

  /** Returns the display name of a top-level item of any kind. */
  public Optional<String> displayName(String id) {
    return named().filter(member -> id.equals(member.key())).map(SectionNames::label).findFirst();
  }

  /** Returns the display names of the globally visible items, by id. */
  Map<String, String> globalNames() {
    Map<String, String> all = new LinkedHashMap<>();
    named().forEach(member -> all.putIfAbsent(member.key(), SectionNames.label(member)));
    return all;
  }

  private Stream<PolicyNode> named() {
    return Stream.of("agencies", "posts", "bodies", "tags", "outside", "facts", "reviews")
        .flatMap(this::members);
  }
}
