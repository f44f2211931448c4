package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.candour.config.form.Blank.Branch;
import org.candour.config.form.Blank.Kind;

/**
 * The form fields of a policy section, derived from the published schema alone. An if/then/else
 * chain on the presence of keys becomes a single choice of variant.
 *
 * @param ruled whether the section can carry a rule
 * @param needsRule whether a rule is required
 */
record Blanks(List<Blank> all, boolean ruled, boolean needsRule) {
  /** The schema definition of a step's inline time limit, which has its own form. */
  static final String LIMIT = "limit keys";

  private static final String RULE = "rule keys";
  private static final Map<String, Blanks> PARTS = new ConcurrentHashMap<>();

  Blanks {
    all = List.copyOf(all);
  }

  /** Returns the fields for the named schema definition, cached. */
  static Blanks of(String part) {
    return PARTS.computeIfAbsent(part, name -> new Reading(Grammar.published()).whole(name));
  }

  /** Returns the document keys that the fields can set, across all variants. */
  static Set<String> keys(List<Blank> some) {
    Set<String> keys = new LinkedHashSet<>();
    for (Blank blank : some) {
      if (blank.kind() == Kind.WHICH) {
        blank.branches().forEach(one -> keys.addAll(keys(one.blanks())));
      } else {
        keys.add(blank.key());
      }
    }
    return keys;
  }

  private record Reading(Grammar grammar, Set<String> needed, Set<String> seen) {
    Reading(Grammar grammar) {
      this(grammar, new HashSet<>(), new HashSet<>());
    }

    Blanks whole(String part) {
      Map<String, Blank> blanks = new LinkedHashMap<>();
      read(grammar.definition(part), "", blanks);
      return new Blanks(List.copyOf(blanks.values()), seen.contains(RULE), needed.contains("rule"));
    }

    private void read(Map<?, ?> schema, String prefix, Map<String, Blank> into) {
      needed.addAll(Grammar.texts(schema, "required"));
      Grammar.keys(schema, "properties")
          .ifPresent(
              keys ->
                  keys.forEach(
                      (key, takes) -> {
                        if (takes instanceof Map<?, ?> its && its.containsKey("description")) {
                          into.putIfAbsent((String) key, blank((String) key, its, prefix));
                        }
                      }));
      Optional<String> ref = Grammar.ref(schema);
      ref.ifPresent(seen::add);
      ref.filter(name -> !name.equals(RULE))
          .ifPresent(name -> read(grammar.definition(name), prefix, into));
      Grammar.items(schema, "allOf").forEach(one -> read(one, prefix, into));
      if (schema.containsKey("if")) {
        chain(schema, prefix, into);
      }
    }

    /**
     * Converts an if/then/else. Variants that no single key distinguishes are shown together, and
     * validation reports any invalid combination.
     */
    private void chain(Map<?, ?> schema, String prefix, Map<String, Blank> into) {
      Optional<String> first = asked(schema);
      if (schema.containsKey("x-flat")) { // The schema asks for one flat list of fields.
        Set<String> before = Set.copyOf(needed);
        Stream.of("then", "else")
            .flatMap(key -> Grammar.keys(schema, key).stream())
            .forEach(one -> read(one, prefix, into));
        into.replaceAll((key, one) -> before.contains(key) ? one : one.asked(false));
        return;
      }
      if (first.isEmpty()) {
        Set<String> before = Set.copyOf(needed);
        Grammar.keys(schema, "then")
            .filter(then -> !Grammar.ref(then).equals(Optional.of(LIMIT)))
            .ifPresent(then -> read(then, prefix, into));
        if (Grammar.keys(schema, "if").stream().anyMatch(test -> test.containsKey("properties"))) {
          into.replaceAll((key, one) -> before.contains(key) ? one : one.asked(false));
        }
        Grammar.keys(schema, "else").ifPresent(other -> read(other, prefix, into));
        return;
      }
      List<Branch> branches = new ArrayList<>();
      Map<?, ?> here = schema;
      while (here.containsKey("if") && asked(here).isPresent()) {
        String key = asked(here).get();
        if (branches.stream().noneMatch(one -> one.key().equals(key))) {
          branch(key, Grammar.keys(here, "then").orElseThrow(), prefix).ifPresent(branches::add);
        }
        here = referred(Grammar.keys(here, "else").orElse(Map.of()));
        if (here.containsKey("properties") || here.containsKey("allOf")) {
          break;
        }
      }
      branch("", here, prefix).ifPresent(branches::add);
      if (branches.size() < 2) { // With a single variant there is no choice to offer.
        branches.stream()
            .flatMap(one -> one.blanks().stream())
            .forEach(one -> into.putIfAbsent(one.key(), one));
        return;
      }
      String label = Grammar.text(schema, "x-asks").orElse("What kind is it?");
      String name = name(prefix, "which-" + first.get());
      into.put(
          name,
          new Blank(
              name,
              first.get(),
              Kind.WHICH,
              label,
              "",
              branches.get(branches.size() - 1).blanks().stream().anyMatch(Blank::needed),
              branches.stream().flatMap(b -> b.blanks().stream()).anyMatch(Blank::first),
              List.of(),
              List.of(),
              commonFirst(branches)));
    }

    private static List<Blank> keyFirst(String key, List<Blank> blanks) {
      return blanks.stream()
          .sorted((one, other) -> Boolean.compare(other.key().equals(key), one.key().equals(key)))
          .toList();
    }

    /** Moves the default variant to the front, because it is the most common. */
    private static List<Branch> commonFirst(List<Branch> branches) {
      List<Branch> all = new ArrayList<>(branches);
      all.add(0, all.remove(all.size() - 1));
      return all;
    }

    private Map<?, ?> referred(Map<?, ?> schema) {
      return schema.size() == 1 && schema.containsKey("$ref")
          ? grammar.definition(Grammar.ref(schema).orElseThrow())
          : schema;
    }

    private Optional<Branch> branch(String key, Map<?, ?> schema, String prefix) {
      Map<String, Blank> blanks = new LinkedHashMap<>();
      Reading own = new Reading(grammar);
      own.read(schema, name(prefix, key.isEmpty() ? "else" : key), blanks);
      seen.addAll(own.seen);
      List<Blank> all =
          blanks.values().stream()
              .map(one -> one.key().equals(key) ? one.asked(true) : one)
              .toList();
      return all.stream()
          .findFirst()
          .map(
              first ->
                  new Branch(
                      key.isEmpty() ? first.key() : key, label(schema, keyFirst(key, all)), all));
    }

    /** Returns a variant's label, which the schema gives on its distinguishing key. */
    private String label(Map<?, ?> schema, List<Blank> blanks) {
      return kind(schema, blanks.get(0).key()).orElse(blanks.get(0).label());
    }

    private Optional<String> kind(Map<?, ?> schema, String key) {
      Optional<String> own =
          Grammar.keys(schema, "properties")
              .flatMap(keys -> Grammar.keys(keys, key))
              .flatMap(takes -> Grammar.text(takes, "x-kind"));
      return own.isPresent()
          ? own
          : Stream.of(
                  Grammar.ref(schema).map(grammar::definition).stream(),
                  Stream.of("then", "else").flatMap(k -> Grammar.keys(schema, k).stream()),
                  Grammar.items(schema, "allOf").stream())
              .flatMap(below -> below)
              .flatMap(below -> kind(below, key).stream())
              .findFirst();
    }

    /** Returns the single key whose presence selects the variant. */
    private static Optional<String> asked(Map<?, ?> schema) {
      Map<?, ?> test = Grammar.keys(schema, "if").orElse(Map.of());
      List<String> required = Grammar.texts(test, "required");
      return required.size() == 1 && !test.containsKey("properties")
          ? Optional.of(required.get(0))
          : Optional.empty();
    }

    private Blank blank(String key, Map<?, ?> schema, String prefix) {
      Takes takes = Takes.of(grammar, schema);
      Kind kind = schema.containsKey("title") ? takes.kind() : Kind.TEXT_ONLY;
      return new Blank(
          name(prefix, key),
          key,
          kind,
          Grammar.text(schema, "title").orElse(Lexicon.start(key)),
          example(kind, schema),
          needed.contains(key),
          schema.containsKey("x-first"),
          Grammar.texts(schema, "x-names"),
          takes.words(),
          List.of());
    }

    /** Returns a sample value for free-text fields. Structured inputs need none. */
    private static String example(Kind kind, Map<?, ?> schema) {
      return kind == Kind.TEXT || kind == Kind.LINES
          ? Grammar.text(schema, "x-example")
              .or(() -> Grammar.texts(schema, "examples").stream().findFirst())
              .orElse("")
          : "";
    }

    private static String name(String prefix, String key) {
      String own = key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
      return prefix.isEmpty() ? own : prefix + "." + own;
    }
  }
}
