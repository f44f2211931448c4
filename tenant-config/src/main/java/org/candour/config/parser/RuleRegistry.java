package org.candour.config.parser;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.schema.KeyGroup;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.framework.AdditionalRules;
import org.candour.domain.rule.Citation;
import org.candour.domain.rule.OverrideAuthority;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleId;

/**
 * All the rules of a framework. A rule is defined in full once, next to what it governs, and may be
 * referred to by id elsewhere. Duplicate definitions must be identical.
 */
public final class RuleRegistry {

  private static final String OVERRIDABLE_LEVEL = "refuse unless a reason is given";

  private final SymbolTable names;
  private final ErrorCollector errors;
  private final NationalRuleParser national;
  private final Map<String, Definition> definitions = new LinkedHashMap<>();
  private final List<AdditionalRules> beside = new ArrayList<>();

  private record Definition(Rule rule, YamlNode.Keys at) {}

  RuleRegistry(YamlNode.Keys root, SymbolTable names, ErrorCollector errors) {
    this.names = names;
    this.errors = errors;
    this.national = new NationalRuleParser(root);
    gather(root);
  }

  private void gather(YamlNode node) {
    if (node instanceof YamlNode.Items items) {
      items.items().forEach(this::gather);
    } else if (node instanceof YamlNode.Keys keys) {
      if (keys.at("rule").orElse(keys) instanceof YamlNode.Text id && keys.at("says").isPresent()) {
        define(id, keys);
      }
      keys.entries().values().forEach(entry -> gather(entry.value()));
    }
  }

  private void define(YamlNode.Text id, YamlNode.Keys at) {
    if (id.text().isBlank()) {
      return;
    }
    Rule rule = YamlSection.read(ofRule(at), errors, section -> rule(id.text(), section));
    Definition first = definitions.putIfAbsent(id.text(), new Definition(rule, at));
    if (first != null && !first.rule().equals(rule)) {
      errors.add(
          id.location(),
          Kind.RULE_TWICE,
          id.text(),
          Integer.toString(first.at().location().line()));
    }
  }

  /** Keeps only the keys that define a rule; the rest belong to the enclosing section. */
  private static YamlNode.Keys ofRule(YamlNode.Keys at) {
    Map<String, YamlNode.Entry> ruleEntries = new LinkedHashMap<>(at.entries());
    ruleEntries.keySet().retainAll(KeyGroup.RULE_STATEMENT.keys());
    return new YamlNode.Keys(at.location(), ruleEntries);
  }

  private Rule rule(String id, YamlSection section) {
    return new Rule(
        new RuleId(id),
        section.text("says"),
        KeywordSet.LEVELS.of(section.requiredText("level"), errors),
        section.requiredText("cites").map(this::citation).orElse(new Citation("", "")),
        section.optionalString("assumed"),
        setAside(section),
        national.isNational(id, section.optionalString("cites").orElse("")),
        national.departure(id));
  }

  /**
   * Parses {@code set aside by}, which is valid only for a rule that can be overridden with a
   * reason.
   */
  private Optional<OverrideAuthority> setAside(YamlSection section) {
    Map<String, String> posts = new LinkedHashMap<>();
    for (YamlNode.Text post : section.texts("set aside by")) {
      posts.put(
          names.check(SymbolKind.POST, post), names.displayName(SymbolKind.POST, post.text()));
      if (!section.optionalString("level").equals(Optional.of(OVERRIDABLE_LEVEL))) {
        errors.add(post.location(), Kind.SETS_NOTHING_ASIDE, OVERRIDABLE_LEVEL);
      }
    }
    return posts.isEmpty() ? Optional.empty() : Optional.of(new OverrideAuthority(posts));
  }

  private Citation citation(YamlNode.Text cites) {
    int comma = cites.text().indexOf(',');
    String document = comma < 0 ? cites.text() : cites.text().substring(0, comma);
    names.check(SymbolKind.DOCUMENT, new YamlNode.Text(cites.location(), document));
    return new Citation(
        names.displayName(SymbolKind.DOCUMENT, document),
        comma < 0 ? "" : cites.text().substring(comma + 1).strip());
  }

  /** Returns the rule that a section defines or refers to, if any. */
  public Optional<Rule> optionalRule(YamlSection section) {
    boolean states = KeyGroup.RULE_STATEMENT.keys().stream().filter(section::has).count() > 0;
    Optional<YamlNode.Text> id = section.optionalText("rule");
    if (states && id.isEmpty()) {
      section.reportError(Kind.MISSING, "rule");
    } else if (states && !section.has("says")) {
      section.reportError(Kind.MISSING, "says");
    }
    List<String> others =
        section.texts("also carries").stream().map(text -> resolve(text).id().value()).toList();
    if (id.isPresent() && !others.isEmpty()) {
      beside.add(new AdditionalRules(section.location().path(), id.get().text(), others));
    }
    return id.map(this::resolve);
  }

  /** Returns the rule that a section defines or refers to, reporting an error if there is none. */
  public Rule of(YamlSection section) {
    return optionalRule(section)
        .orElseGet(
            () -> {
              section.reportError(Kind.MISSING, "rule");
              return unknown("?");
            });
  }

  /** Resolves a rule id. If it is unknown, reports an error and returns a placeholder. */
  Rule resolve(YamlNode.Text id) {
    Definition found = definitions.get(id.text());
    if (found == null) {
      names.reportUnresolved("rule", id, definitions.keySet());
      return unknown(id.text());
    }
    return found.rule();
  }

  private static Rule unknown(String id) {
    return new Rule(
        new RuleId(id),
        "",
        org.candour.domain.rule.Enforcement.INFORM,
        new Citation("", ""),
        Optional.empty());
  }

  /** Returns all rules by id, in document order. */
  public Map<String, Rule> all() {
    Map<String, Rule> all = new LinkedHashMap<>();
    definitions.forEach((id, s) -> all.put(id, s.rule()));
    return Collections.unmodifiableMap(all);
  }

  /** Returns the sections that carry additional rules, in parse order. */
  public List<AdditionalRules> additionalRules() {
    return Collections.unmodifiableList(beside);
  }
}
