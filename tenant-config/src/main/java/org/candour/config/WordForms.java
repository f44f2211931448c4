package org.candour.config;

import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.tree.Node;

/**
 * The canonical spelling of the keys and values that the published schema allows at each position
 * in a document.
 */
final class WordForms {
  private static final Pattern CAPITAL =
      Pattern.compile("\\p{Lu}[\\p{Ll}\\d]*+(?:-[\\p{Ll}\\d]++)*+");
  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final Pattern NOTHING = Pattern.compile("[\u200B-\u200D\u2060\uFEFF\u00AD]");
  private static final Pattern DASHES = Pattern.compile("[\u2010-\u2015\u2212]");
  private static final Pattern ID = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");
  private static final String ANY_TEXT = "\\S";

  /**
   * The keys and values allowed at one position. Child positions are referred to by id.
   *
   * @param keys the position below each key
   * @param plain the canonical keys, by normalised spelling
   * @param others the position below any other key, where the author chooses the names
   * @param ids whether those names are ids
   * @param items the position of a list's items
   * @param words the enumerated values, by normalised spelling
   * @param refers whether a text refers to something defined in the same document
   * @param patterns the patterns for a text, if the schema gives any
   */
  record Form(
      Map<String, String> keys,
      Map<String, String> plain,
      Optional<String> others,
      boolean ids,
      Optional<String> items,
      Map<String, String> words,
      boolean refers,
      List<Pattern> patterns,
      boolean anyText) {

    /**
     * Returns this position nested in {@code other}. Everything inside a reference is also a
     * reference.
     */
    Form within(Form other) {
      return refers || !other.refers
          ? this
          : new Form(keys, plain, others, ids, items, words, true, patterns, anyText);
    }

    /**
     * Returns the canonical key, if {@code key} is a variant spelling of a known key or of an id.
     */
    Optional<String> key(String key) {
      if (keys.containsKey(key)) {
        return Optional.empty();
      }
      Optional<String> known = Optional.ofNullable(plain.get(small(key)));
      return known.isEmpty() && ids && !key.equals(small(key))
          ? Optional.of(small(key)).filter(id -> ID.matcher(id).matches())
          : known;
    }

    /** Returns the canonical value, if {@code word} is a variant spelling of one allowed here. */
    Optional<String> word(String word) {
      if (words.containsValue(word) || matches(word)) {
        return Optional.empty();
      }
      Optional<String> known = Optional.ofNullable(words.get(bare(small(word))));
      return known.isPresent() || anyText
          ? known
          : Stream.of(bare(straight(word)), bare(small(word))).filter(this::matches).findFirst();
    }

    /** Strips a trailing full stop, comma or semicolon, which authors used to Word tend to add. */
    private static String bare(String word) {
      return word.length() > 1 && ".,;".indexOf(word.charAt(word.length() - 1)) >= 0
          ? word.substring(0, word.length() - 1)
          : word;
    }

    private boolean matches(String word) {
      return patterns.stream().anyMatch(form -> form.matcher(word).find());
    }
  }

  /** Keywords and phrases that are allowed in place of a reference. */
  private static final Pattern FIXED =
      Pattern.compile(
          "not set|none|yes|no|referral|every agency|each involved agency"
              + "|(chair of|planned|every|next meeting of|next meeting in the calendar of) .+");

  private final Map<String, Form> forms = new HashMap<>();
  private final PublishedSchema schema;
  private final Form root;

  private WordForms(PublishedSchema schema) {
    this.schema = schema;
    Deque<List<Node.Keys>> open = new ArrayDeque<>(List.of(List.of(schema.root())));
    String first = id(open.element());
    while (!open.isEmpty()) {
      List<Node.Keys> here = open.pop();
      if (!forms.containsKey(id(here))) {
        forms.put(id(here), form(here, open));
      }
    }
    this.root = Objects.requireNonNull(forms.get(first));
  }

  static WordForms of(PublishedSchema schema) {
    return new WordForms(schema);
  }

  Form root() {
    return root;
  }

  Optional<Form> below(Form form, String key) {
    return Optional.ofNullable(form.keys().get(key)).or(form::others).map(forms::get);
  }

  Optional<Form> item(Form form) {
    return form.items().map(forms::get);
  }

  private Form form(List<Node.Keys> here, Deque<List<Node.Keys>> open) {
    Collection<Node.Keys> all = all(here);
    Map<String, List<Node.Keys>> below = new LinkedHashMap<>();
    List<Node.Keys> others = new ArrayList<>();
    List<Node.Keys> items = new ArrayList<>();
    Map<String, String> words = new HashMap<>();
    List<Pattern> patterns = new ArrayList<>();
    boolean ids = false;
    boolean refers = false;
    boolean anyText = false;
    for (Node.Keys one : all) {
      PublishedSchema.below(one, "properties")
          .forEach((key, its) -> below.computeIfAbsent(key, k -> new ArrayList<>()).add(its));
      keys(one, "additionalProperties").ifPresent(others::add);
      keys(one, "items").ifPresent(items::add);
      ids |= keys(one, "propertyNames").isPresent();
      refers |= one.at("x-names").isPresent() || one.at("x-words").isPresent();
      PublishedSchema.texts(one, "enum").forEach(word -> words.put(small(word), word));
      PublishedSchema.text(one, "const").ifPresent(word -> words.put(small(word), word));
      Optional<String> pattern = PublishedSchema.text(one, "pattern");
      anyText |= pattern.equals(Optional.of(ANY_TEXT));
      pattern.filter(form -> !form.equals(ANY_TEXT)).map(Pattern::compile).ifPresent(patterns::add);
    }
    // A single text and a one-item list are interchangeable.
    Map<String, String> keys = new LinkedHashMap<>();
    below.forEach((key, its) -> keys.put(key, later(its, open)));
    Map<String, String> plain = new HashMap<>();
    keys.keySet().forEach(key -> plain.put(small(key), key));
    return new Form(
        keys,
        plain,
        others.isEmpty() ? Optional.empty() : Optional.of(later(others, open)),
        ids,
        items.isEmpty() ? Optional.empty() : Optional.of(later(items, open)),
        words,
        refers,
        patterns,
        anyText);
  }

  private static String later(List<Node.Keys> schemas, Deque<List<Node.Keys>> open) {
    open.push(schemas);
    return id(schemas);
  }

  /** Identifies schemas by their paths, because comparing their content would be slow. */
  private static String id(List<Node.Keys> schemas) {
    return String.join(" ", schemas.stream().map(its -> its.place().path()).toList());
  }

  private Collection<Node.Keys> all(List<Node.Keys> schemas) {
    Map<String, Node.Keys> all = new LinkedHashMap<>();
    schemas.forEach(its -> gather(its, all));
    return all.values();
  }

  private void gather(Node.Keys its, Map<String, Node.Keys> all) {
    if (all.putIfAbsent(its.place().path(), its) == null) {
      schema.holding(its).forEach(one -> gather(one, all));
    }
  }

  private static Optional<Node.Keys> keys(Node.Keys schema, String key) {
    return schema.at(key).filter(Node.Keys.class::isInstance).map(Node.Keys.class::cast);
  }

  /** Lower-cases a name whose only capital is its first letter; empty for any other name. */
  static Optional<String> withoutCapital(String name) {
    return CAPITAL.matcher(name).matches() ? Optional.of(small(name)) : Optional.empty();
  }

  /**
   * Returns the canonical spelling of a reference, given the names that the document defines; empty
   * if it needs no change.
   */
  static Optional<String> reference(String text, Set<String> names) {
    String small = small(text);
    String meant = names.contains(small) || FIXED.matcher(small).matches() ? small : straight(text);
    return names.contains(text) || meant.equals(text) ? Optional.empty() : Optional.of(meant);
  }

  /**
   * Returns the id with Unicode dashes replaced by hyphens; empty if it has none or the result is
   * not an id.
   */
  static Optional<String> dashed(String text) {
    return Optional.of(text)
        .filter(its -> DASHES.matcher(its).find())
        .map(WordForms::straight)
        .filter(its -> ID.matcher(its).matches());
  }

  /**
   * Normalises to NFKC, removes invisible characters, replaces dashes with hyphens and collapses
   * whitespace.
   */
  private static String straight(String word) {
    if (isPlain(word)) {
      return word;
    }
    String letters = Normalizer.normalize(word, Normalizer.Form.NFKC);
    String signs = DASHES.matcher(NOTHING.matcher(letters).replaceAll("")).replaceAll("-");
    return BLANKS.matcher(signs).replaceAll(" ").strip();
  }

  /** Fast path: whether the word is already normalised ASCII, as nearly all are. */
  private static boolean isPlain(String word) {
    for (int i = 0; i < word.length(); i++) {
      char sign = word.charAt(i);
      boolean blank = sign == ' ' && i > 0 && i < word.length() - 1 && word.charAt(i - 1) != ' ';
      if (!blank && !(sign > ' ' && sign < 0x7F)) {
        return false;
      }
    }
    return true;
  }

  private static String small(String word) {
    return straight(word).toLowerCase(Locale.ROOT);
  }
}
