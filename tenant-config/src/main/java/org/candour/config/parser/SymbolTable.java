package org.candour.config.parser;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;

/**
 * The ids that a framework declares, with their display names. They are collected in a first pass,
 * so that a reference may precede its declaration.
 */
public final class SymbolTable {
  private static final Pattern SLUG = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");
  private static final Pattern NON_ID_CHARACTERS = Pattern.compile("[^a-z0-9]+");
  private static final int MAX_ID_LENGTH = 60;

  /** The maximum number of candidate ids listed in an error. */
  private static final int MAX_CANDIDATES = 12;

  private final Map<SymbolKind, Map<String, String>> all = new EnumMap<>(SymbolKind.class);
  private final ErrorCollector errors;

  SymbolTable(YamlNode.Keys root, ErrorCollector errors) {
    this.errors = errors;
    for (SymbolKind kind : SymbolKind.values()) {
      Map<String, String> ids = new LinkedHashMap<>();
      if (root.at(kind.part()).orElse(null) instanceof YamlNode.Keys part) {
        part.entries().forEach((id, entry) -> ids.put(id, displayName(id, entry.value())));
        part.entries().forEach((id, entry) -> validateDeclaration(kind, id, entry));
      }
      all.put(kind, ids);
    }
  }

  private static String displayName(String id, YamlNode value) {
    YamlNode name = value instanceof YamlNode.Keys keys ? keys.at("name").orElse(value) : value;
    return name instanceof YamlNode.Text text ? text.text() : id;
  }

  private void validateDeclaration(SymbolKind kind, String id, YamlNode.Entry entry) {
    if (kind != SymbolKind.DOCUMENT) {
      checkIdFormat(new YamlNode.Text(entry.key(), id));
    }
    if (kind.canBeOwner()) {
      all.forEach(
          (other, ids) -> {
            if (other.canBeOwner() && ids.containsKey(id)) {
              errors.add(entry.key(), Kind.NAME_TWICE, id, withArticle(other), withArticle(kind));
            }
          });
    }
  }

  private static String withArticle(SymbolKind kind) {
    return (kind == SymbolKind.AGENCY ? "an " : "a ") + kind.word();
  }

  /** Validates the format of an id. */
  public void checkIdFormat(YamlNode.Text id) {
    if (id.text().length() > MAX_ID_LENGTH || !SLUG.matcher(id.text()).matches()) {
      String meant = NON_ID_CHARACTERS.matcher(id.text().toLowerCase(Locale.UK)).replaceAll("-");
      errors.add(
          id.location(),
          Kind.BAD_VALUE,
          id.text(),
          "an id made of lower-case letters, digits and hyphens",
          SLUG.matcher(meant).matches() && meant.length() <= MAX_ID_LENGTH ? meant : "");
    }
  }

  /** Returns an id's display name, or the id itself if it is unknown. */
  public String displayName(SymbolKind kind, String id) {
    return ids(kind).getOrDefault(id, id);
  }

  public boolean has(SymbolKind kind, String id) {
    return ids(kind).containsKey(id);
  }

  /** Returns the id, reporting an error if it is not declared with this kind. */
  public String check(SymbolKind kind, YamlNode.Text id) {
    if (!has(kind, id.text())) {
      reportUnresolved(kind.word(), id, ids(kind).keySet());
    }
    return id.text();
  }

  /**
   * Returns the kind of owner that an id names. Reports an error and returns empty if it is
   * unknown.
   */
  public Optional<SymbolKind> owner(YamlNode.Text id) {
    Optional<SymbolKind> kind =
        Arrays.stream(SymbolKind.values())
            .filter(SymbolKind::canBeOwner)
            .filter(k -> has(k, id.text()))
            .findFirst();
    if (kind.isEmpty()) {
      Set<String> known =
          Arrays.stream(SymbolKind.values())
              .filter(SymbolKind::canBeOwner)
              .flatMap(k -> ids(k).keySet().stream())
              .collect(Collectors.toSet());
      reportUnresolved("role, group, agency, tag or external organisation", id, known);
    }
    return kind;
  }

  /**
   * Looks up an owner's id by display name, with or without an article. Also resolves "chair of" a
   * body.
   */
  Optional<String> findIdByName(String text) {
    String plain = plain(text);
    return plain.startsWith("chair of ")
        ? named(SymbolKind.BODY, plain(plain.substring("chair of ".length())))
            .map("chair of "::concat)
        : Arrays.stream(SymbolKind.values())
            .filter(kind -> kind.canBeOwner() && kind != SymbolKind.TAG)
            .flatMap(kind -> named(kind, plain).stream())
            .findFirst();
  }

  private Optional<String> named(SymbolKind kind, String plain) {
    return ids(kind).entrySet().stream()
        .filter(declaration -> plain(declaration.getValue()).equals(plain))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static String plain(String text) {
    return text.strip().toLowerCase(Locale.UK).replaceFirst("^(the|an?) ", "");
  }

  /** Warns that an item is referred to by its display name instead of its id. */
  void warnNameInsteadOfId(YamlNode.Text words, String id) {
    errors.add(words.location(), Kind.NAMED_BY_WORDS, words.text(), id);
  }

  /** Reports an unresolved reference, with suggestions. */
  public void reportUnresolved(String kindName, YamlNode.Text id, Set<String> known) {
    if (errors.isFull()) {
      errors.add(id.location(), Kind.DANGLING, kindName, id.text());
      return;
    }
    String near = errors.nearest(id.text(), known);
    String other =
        Arrays.stream(SymbolKind.values())
            .filter(kind -> !kind.word().equals(kindName) && has(kind, id.text()))
            .map(SymbolTable::withArticle)
            .findFirst()
            .orElse("");
    String all = known.size() > MAX_CANDIDATES ? "" : String.join(", ", new TreeSet<>(known));
    errors.add(id.location(), Kind.DANGLING, kindName, id.text(), near, other, all);
  }

  /** Returns the display name of each id of a kind. */
  Map<String, String> ids(SymbolKind kind) {
    return all.getOrDefault(kind, Map.of());
  }

  public List<String> checkAll(SymbolKind kind, List<YamlNode.Text> references) {
    return references.stream().map(reference -> check(kind, reference)).toList();
  }

  public void checkIdFormat(YamlSection section) {
    checkIdFormat(new YamlNode.Text(section.location(), section.id()));
  }
}
