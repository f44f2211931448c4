package org.candour.config;

import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;

/**
 * The canonical spelling of the keys and values that the published schema allows at each position
 * in a document.
 */
final class SchemaSpellings {
  private static final Pattern CAPITAL =
      Pattern.compile("\\p{Lu}[\\p{Ll}\\d]*+(?:-[\\p{Ll}\\d]++)*+");
  private static final Pattern WHITESPACE = Pattern.compile("\\s+");
  private static final Pattern INVISIBLE = Pattern.compile("[\u200B-\u200D\u2060\uFEFF\u00AD]");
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
  record Position(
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
    Position within(Position other) {
      return refers || !other.refers
          ? this
          : new Position(keys, plain, others, ids, items, words, true, patterns, anyText);
    }

    /**
     * Returns the canonical key, if {@code key} is a variant spelling of a known key or of an id.
     */
    Optional<String> canonicalKey(String key) {
      if (keys.containsKey(key)) {
        return Optional.empty();
      }
      Optional<String> known = Optional.ofNullable(plain.get(normaliseToLowerCase(key)));
      return known.isEmpty() && ids && !key.equals(normaliseToLowerCase(key))
          ? Optional.of(normaliseToLowerCase(key)).filter(id -> ID.matcher(id).matches())
          : known;
    }

    /** Returns the canonical value, if {@code word} is a variant spelling of one allowed here. */
    Optional<String> canonicalValue(String word) {
      boolean isFreeText = words.isEmpty() && (anyText || patterns.isEmpty());
      if (isFreeText || words.containsValue(word) || matches(word)) {
        return Optional.empty();
      }
      Optional<String> known =
          Optional.ofNullable(words.get(stripTrailingPunctuation(normaliseToLowerCase(word))));
      return known.isPresent() || anyText
          ? known
          : Stream.of(
                  stripTrailingPunctuation(normalise(word)),
                  stripTrailingPunctuation(normaliseToLowerCase(word)))
              .filter(this::matches)
              .findFirst();
    }

    /** Strips a trailing full stop, comma or semicolon, which authors used to Word tend to add. */
    private static String stripTrailingPunctuation(String word) {
      return word.length() > 1 && ".,;".indexOf(word.charAt(word.length() - 1)) >= 0
          ? word.substring(0, word.length() - 1)
          : word;
    }

    private boolean matches(String word) {
      return patterns.stream().anyMatch(form -> form.matcher(word).find());
    }
  }

  /** Keywords and phrases that are allowed in place of a reference. */
  private static final Pattern KEYWORDS =
      Pattern.compile(
          "not set|none|yes|no|referral|every agency|each involved agency"
              + "|(chair of|planned|every|next meeting of|next meeting in the calendar of) .+");

  private final Map<String, Position> forms = new HashMap<>();

  private final Position root;

  SchemaSpellings() {
    Deque<List<PolicyNode>> open = new ArrayDeque<>(List.of(List.of(FrameworkSchema.root())));
    String first = id(open.element());
    while (!open.isEmpty()) {
      List<PolicyNode> here = open.pop();
      if (!forms.containsKey(id(here))) {
        forms.put(id(here), form(here, open));
      }
    }
    this.root = Objects.requireNonNull(forms.get(first));
  }

  Position root() {
    return root;
  }

  Optional<Position> below(Position form, String key) {
    return Optional.ofNullable(form.keys().get(key)).or(form::others).map(forms::get);
  }

  Optional<Position> item(Position form) {
    return form.items().map(forms::get);
  }

  private Position form(List<PolicyNode> here, Deque<List<PolicyNode>> open) {

    Map<String, List<PolicyNode>> below = new LinkedHashMap<>();
    List<PolicyNode> others = new ArrayList<>();
    List<PolicyNode> items = new ArrayList<>();
    Map<String, String> words = new HashMap<>();
    List<Pattern> patterns = new ArrayList<>();
    boolean ids = false;
    boolean refers = false;
    boolean anyText = false;
    for (PolicyNode schema : FrameworkSchema.applicable(here)) {
      for (PolicyNode property : schema.get("properties").children()) {
        below.computeIfAbsent(property.key(), key -> new ArrayList<>()).add(property);
      }
      schema.findMapping("additionalProperties").ifPresent(others::add);
      schema.findMapping("items").ifPresent(items::add);
      ids |= schema.has("propertyNames");
      refers |= schema.has("x-names") || schema.has("x-words");
      schema.texts("enum").forEach(word -> words.put(normaliseToLowerCase(word), word));
      schema.findText("const").ifPresent(word -> words.put(normaliseToLowerCase(word), word));
      Optional<String> pattern = schema.findText("pattern");
      anyText |= pattern.equals(Optional.of(ANY_TEXT));
      pattern.filter(form -> !form.equals(ANY_TEXT)).map(Pattern::compile).ifPresent(patterns::add);
    }
    // A single text and a one-item list are interchangeable.
    Map<String, String> keys = new LinkedHashMap<>();
    below.forEach((key, schemas) -> keys.put(key, enqueue(schemas, open)));
    Map<String, String> plain = new HashMap<>();
    keys.keySet().forEach(key -> plain.put(normaliseToLowerCase(key), key));
    return new Position(
        keys,
        plain,
        others.isEmpty() ? Optional.empty() : Optional.of(enqueue(others, open)),
        ids,
        items.isEmpty() ? Optional.empty() : Optional.of(enqueue(items, open)),
        words,
        refers,
        patterns,
        anyText);
  }

  private static String enqueue(List<PolicyNode> schemas, Deque<List<PolicyNode>> open) {
    open.push(schemas);
    return id(schemas);
  }

  /**
   * Identifies schemas by their paths, because comparing their content would be slow. The id is
   * interned, because it is long and is looked up for every node of a document.
   */
  private static String id(List<PolicyNode> schemas) {
    return String.join(" ", schemas.stream().map(schema -> schema.path().text()).toList()).intern();
  }

  /** Lower-cases a name whose only capital is its first letter; empty for any other name. */
  static Optional<String> withoutCapital(String name) {
    return CAPITAL.matcher(name).matches()
        ? Optional.of(normaliseToLowerCase(name))
        : Optional.empty();
  }

  /**
   * Returns the canonical spelling of a reference, given the names that the document defines; empty
   * if it needs no change. A blank one is missing, not misspelt, which the parser reports.
   */
  static Optional<String> reference(String text, Predicate<String> isName) {
    String small = normaliseToLowerCase(text);
    if (text.isBlank() || (isPlain(text) && small.equals(text))) {
      return Optional.empty();
    }
    String meant =
        isName.test(small) || KEYWORDS.matcher(small).matches() ? small : normalise(text);
    return isName.test(text) || meant.equals(text) ? Optional.empty() : Optional.of(meant);
  }

  /**
   * Returns the id with Unicode dashes replaced by hyphens; empty if it has none or the result is
   * not an id.
   */
  static Optional<String> withPlainHyphens(String text) {
    return Optional.of(text)
        .filter(candidate -> !isPlain(candidate) && DASHES.matcher(candidate).find())
        .map(SchemaSpellings::normalise)
        .filter(normalised -> ID.matcher(normalised).matches());
  }

  /**
   * Normalises to NFKC, removes invisible characters, replaces dashes with hyphens and collapses
   * whitespace.
   */
  private static String normalise(String word) {
    if (isPlain(word)) {
      return word;
    }
    String letters = Normalizer.normalize(word, Normalizer.Form.NFKC);
    String signs = DASHES.matcher(INVISIBLE.matcher(letters).replaceAll("")).replaceAll("-");
    return WHITESPACE.matcher(signs).replaceAll(" ").strip();
  }

  /** Fast path: whether the word is already normalised ASCII, as nearly all are. */
  private static boolean isPlain(String word) {
    for (int i = 0; i < word.length(); i++) {
      char character = word.charAt(i);
      boolean blank =
          character == ' ' && i > 0 && i < word.length() - 1 && word.charAt(i - 1) != ' ';
      if (!blank && !(character > ' ' && character < 0x7F)) {
        return false;
      }
    }
    return true;
  }

  private static String normaliseToLowerCase(String word) {
    return normalise(word).toLowerCase(Locale.ROOT);
  }
}
