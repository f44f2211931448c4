package org.candour.config.form;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.pathway.ReportCoverage;

/** Creates a review type from blank, or by copying an existing one. */
public final class ReviewCopy {
  private static final String PREFIX = "reference prefix";

  private static final int PREFIX_LENGTH = 5;

  private ReviewCopy() {}

  /** A policy text with a new review type, and that type's id. */
  public record Added(String text, String id) {}

  /**
   * Adds a copy under a new name. It gets its own rules, so that editing it cannot change the
   * original. A copy of a matter also gets its own register and references.
   */
  public static Added of(EditablePolicy policy, String review, String name) {
    OwnRules rules = new OwnRules(policy);
    PolicyNode copy = rules.copy(policy.at("reviews." + review).orEmpty());
    copy.put("name", name);
    if (copy.has(PREFIX)) {
      copy.put(PREFIX, unusedPrefix(policy, name));
      copy.remove("register");
      copy.remove("holds meeting actions");
      copy.remove("scrutiny diary");
    }
    List<PolicyNode> carried = rules.undefined();
    Added added =
        add(
            policy,
            name,
            copy,
            carried.isEmpty() ? List.of() : PolicySectionRemoval.addToRules(policy, carried));
    return copy.has(PREFIX) ? added : countedBeside(Set.of(review), policy, added);
  }

  /**
   * Adds a review type that has a referral form and no steps, under a rule of the partnership's
   * own.
   */
  public static Added blank(EditablePolicy policy, String name, String category, LocalDate today) {
    String source = DefaultSource.decisionOf(today);
    String rule = PolicyIdGenerator.rule(RuleDefaults.OWN_SERIES, policy.rules());
    PolicyNode referral = PolicyNode.empty();
    referral.put("rule", rule);
    List<String> facts = policy.factsIdentifyingSubject(category);
    if (!facts.isEmpty()) {
      referral.put("facts", facts);
    }
    referral.put(
        "asks",
        Map.of(
            "what-happened",
            new TreeMap<>(
                Map.of(
                    "name",
                    "What happened?",
                    "takes",
                    "text",
                    "means",
                    Meaning.ACCOUNT.keyword()))));
    PolicyNode review = PolicyNode.empty();
    review.put("name", name);
    review.put("concept", category);
    review.put("rule", rule);
    review.put("says", "The partnership considers each referral for this type of review.");
    review.put("cites", source);
    review.put("level", "refuse");
    review.put("referral", referral);
    Added added =
        add(
            policy,
            name,
            review,
            policy.at("documents").has(source)
                ? List.of()
                : List.of(new YamlEdit.Add("documents", Optional.of(source), source)));
    return EditablePolicy.of(added.text())
        .flatMap(EditablePolicy::framework)
        .flatMap(
            framework ->
                framework.pathway(added.id()).map(new ReportCoverage(framework.reviews())::listFor))
        .filter(list -> !list.isEmpty())
        .map(list -> countedBeside(list, policy, added))
        .orElse(added);
  }

  /** Adds the new type to each report, and each section of one, that counts all these types. */
  private static Added countedBeside(Set<String> types, EditablePolicy policy, Added added) {
    String text = added.text();
    for (PolicyNode review : policy.at("reviews").children()) {
      PolicyNode report = review.get("period report");
      for (PolicyNode holder :
          Stream.concat(Stream.of(report), report.get("sections").children().stream()).toList()) {
        List<String> counts = new ArrayList<>(holder.texts("counts"));
        if (counts.containsAll(types)) {
          counts.add(added.id());
          text = YamlEdits.set(text, holder.path().child("counts"), counts);
        }
      }
    }
    return new Added(text, added.id());
  }

  private static Added add(
      EditablePolicy policy, String name, PolicyNode review, List<YamlEdit> first) {
    String id = PolicyIdGenerator.of(name, policy.at("reviews").keys());
    YamlEdit edit =
        policy.layout().has("reviews")
            ? new YamlEdit.Add("reviews", Optional.of(id), review)
            : new YamlEdit.Add("", Optional.of("reviews"), Map.of(id, review));
    return new Added(edit.applyTo(YamlEdits.apply(policy.yaml(), first)), id);
  }

  /** Takes the first letters of the name, and changes the ending if they are in use. */
  private static String unusedPrefix(EditablePolicy policy, String name) {
    Set<String> used = new HashSet<>();
    Stream.concat(
            Stream.of(policy.at("words").get("case reference"), policy.at("partnership")),
            policy.at("reviews").children().stream().map(review -> review.get(PREFIX)))
        .filter(PolicyNode::exists)
        .forEach(prefix -> used.add(prefix.toString().toUpperCase(Locale.ROOT)));
    String letters = name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z]", "");
    String stem =
        letters.length() < 2
            ? "REF"
            : letters.substring(0, Math.min(letters.length(), PREFIX_LENGTH));
    return Stream.concat(
            Stream.of(stem),
            IntStream.rangeClosed('B', 'Z').mapToObj(letter -> stem + (char) letter))
        .filter(prefix -> !used.contains(prefix))
        .findFirst()
        .orElse(stem);
  }

  /** Gives each rule in a copy a new id, and defines it where it is first used. */
  private static final class OwnRules {
    private final Map<String, PolicyNode> definitions;
    private final Set<String> taken;
    private final Map<String, String> ids = new LinkedHashMap<>();
    private final Set<String> defined = new HashSet<>();

    OwnRules(EditablePolicy policy) {
      this.definitions = SharedRule.definitions(policy);
      this.taken = new HashSet<>(policy.rules());
    }

    PolicyNode copy(PolicyNode node) {
      if (node.isText()) {
        return node.key().equals("also carries") ? PolicyNode.of(idFor(node.text())) : node;
      }
      if (!node.get("rule").isText()) {
        return node.map(this::copy);
      }
      String rule = node.text("rule");
      PolicyNode definition = defined.add(rule) ? definitionOf(rule) : PolicyNode.MISSING;
      return SharedRule.withRule(node, idFor(rule), definition).map(this::copy);
    }

    private PolicyNode definitionOf(String rule) {
      return definitions.getOrDefault(rule, PolicyNode.MISSING);
    }

    private String idFor(String rule) {
      String id =
          ids.computeIfAbsent(
              rule, old -> PolicyIdGenerator.rule(old.startsWith("NA-") ? "LR-00" : old, taken));
      taken.add(id);
      return id;
    }

    /** Returns the definitions of the rules that the copy only carries. */
    List<PolicyNode> undefined() {
      return ids.entrySet().stream()
          .filter(rule -> !defined.contains(rule.getKey()))
          .map(
              rule ->
                  SharedRule.withRule(
                      PolicyNode.empty(), rule.getValue(), definitionOf(rule.getKey())))
          .toList();
    }
  }
}
