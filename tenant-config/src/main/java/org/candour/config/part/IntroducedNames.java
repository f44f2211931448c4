package org.candour.config.part;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.tree.Node;

/**
 * The ids that a framework declares, with their display names. They are collected in a first pass,
 * so that a reference may precede its declaration.
 */
public final class IntroducedNames {
  private static final Pattern SLUG = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");
  private static final Pattern OTHER_SIGNS = Pattern.compile("[^a-z0-9]+");
  private static final int LONGEST = 60;

  /** The maximum number of candidate ids listed in an error. */
  private static final int MOST_NAMED = 12;

  private final Map<Name, Map<String, String>> all = new EnumMap<>(Name.class);
  private final Defects defects;

  IntroducedNames(Node.Keys root, Defects defects) {
    this.defects = defects;
    for (Name kind : Name.values()) {
      Map<String, String> ids = new LinkedHashMap<>();
      if (root.at(kind.part()).orElse(null) instanceof Node.Keys part) {
        part.entries().forEach((id, entry) -> ids.put(id, called(id, entry.value())));
        part.entries().forEach((id, entry) -> sound(kind, id, entry));
      }
      all.put(kind, ids);
    }
  }

  private static String called(String id, Node value) {
    Node name = value instanceof Node.Keys keys ? keys.at("name").orElse(value) : value;
    return name instanceof Node.Text text ? text.text() : id;
  }

  private void sound(Name kind, String id, Node.Entry entry) {
    if (kind != Name.DOCUMENT) {
      slug(new Node.Text(entry.key(), id));
    }
    if (kind.mayOwn()) {
      all.forEach(
          (other, ids) -> {
            if (other.mayOwn() && ids.containsKey(id)) {
              defects.add(entry.key(), Kind.NAME_TWICE, id, a(other), a(kind));
            }
          });
    }
  }

  private static String a(Name kind) {
    return (kind == Name.AGENCY ? "an " : "a ") + kind.word();
  }

  /** Validates the format of an id. */
  public void slug(Node.Text id) {
    if (id.text().length() > LONGEST || !SLUG.matcher(id.text()).matches()) {
      String meant = OTHER_SIGNS.matcher(id.text().toLowerCase(Locale.UK)).replaceAll("-");
      defects.add(
          id.place(),
          Kind.BAD_VALUE,
          id.text(),
          "an id of small letters, digits and hyphens",
          SLUG.matcher(meant).matches() && meant.length() <= LONGEST ? meant : "");
    }
  }

  /** Returns an id's display name, or the id itself if it is unknown. */
  public String called(Name kind, String id) {
    return ids(kind).getOrDefault(id, id);
  }

  public boolean has(Name kind, String id) {
    return ids(kind).containsKey(id);
  }

  /** Returns the id, reporting an error if it is not declared with this kind. */
  public String check(Name kind, Node.Text id) {
    if (!has(kind, id.text())) {
      dangling(kind.word(), id, ids(kind).keySet());
    }
    return id.text();
  }

  /**
   * Returns the kind of owner that an id names. Reports an error and returns empty if it is
   * unknown.
   */
  public Optional<Name> owner(Node.Text id) {
    Optional<Name> kind =
        Arrays.stream(Name.values())
            .filter(Name::mayOwn)
            .filter(k -> has(k, id.text()))
            .findFirst();
    if (kind.isEmpty()) {
      Set<String> known =
          Arrays.stream(Name.values())
              .filter(Name::mayOwn)
              .flatMap(k -> ids(k).keySet().stream())
              .collect(Collectors.toSet());
      dangling("post, body, agency, tag or party outside the service", id, known);
    }
    return kind;
  }

  /**
   * Looks up an owner's id by display name, with or without an article. Also resolves "chair of" a
   * body.
   */
  Optional<String> goesBy(String words) {
    String plain = plain(words);
    return plain.startsWith("chair of ")
        ? named(Name.BODY, plain(plain.substring("chair of ".length()))).map("chair of "::concat)
        : Arrays.stream(Name.values())
            .filter(kind -> kind.mayOwn() && kind != Name.TAG)
            .flatMap(kind -> named(kind, plain).stream())
            .findFirst();
  }

  private Optional<String> named(Name kind, String plain) {
    return ids(kind).entrySet().stream()
        .filter(its -> plain(its.getValue()).equals(plain))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static String plain(String words) {
    return words.strip().toLowerCase(Locale.UK).replaceFirst("^(the|an?) ", "");
  }

  /** Warns that an item is referred to by its display name instead of its id. */
  void byWords(Node.Text words, String id) {
    defects.add(words.place(), Kind.NAMED_BY_WORDS, words.text(), id);
  }

  /** Reports an unresolved reference, with suggestions. */
  public void dangling(String what, Node.Text id, Set<String> known) {
    if (defects.full()) {
      defects.add(id.place(), Kind.DANGLING, what, id.text());
      return;
    }
    String near = defects.nearest(id.text(), known);
    String other =
        Arrays.stream(Name.values())
            .filter(kind -> !kind.word().equals(what) && has(kind, id.text()))
            .map(IntroducedNames::a)
            .findFirst()
            .orElse("");
    String all = known.size() > MOST_NAMED ? "" : String.join(", ", new TreeSet<>(known));
    defects.add(id.place(), Kind.DANGLING, what, id.text(), near, other, all);
  }

  private Map<String, String> ids(Name kind) {
    return all.getOrDefault(kind, Map.of());
  }
}
