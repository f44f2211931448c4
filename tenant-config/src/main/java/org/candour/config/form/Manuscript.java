package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.config.edit.Layout;

/** A policy being edited: its YAML text, its layout and the names of the items in it. */
public record Manuscript(String yaml, Layout layout, Lexicon lexicon) {
  /** Parses a policy; empty if the text is invalid, which can only be fixed by editing the YAML. */
  public static Optional<Manuscript> of(String yaml) {
    return Layout.of(yaml)
        .map(
            its -> new Manuscript(yaml, its, new Lexicon((Map<?, ?>) its.value("").orElseThrow())));
  }

  /** Returns the entries of the section at a path; empty if it is absent or not a map. */
  public Map<String, Object> keys(String at) {
    Map<String, Object> keys = new LinkedHashMap<>();
    if (layout.value(at).orElse("") instanceof Map<?, ?> its) {
      its.forEach((key, value) -> keys.put((String) key, value));
    }
    return keys;
  }

  /** Returns the path at which a rule is defined in full. */
  public Optional<String> stated(String rule) {
    return carrying(rule, "").stream()
        .filter(path -> layout.has(Manuscript.below(path, "says")))
        .findFirst();
  }

  /** Returns the paths of the sections under {@code below} that define or refer to a rule. */
  List<String> carrying(String rule, String below) {
    return layout.paths().stream()
        .filter(path -> path.equals("rule") || path.endsWith(".rule"))
        .filter(
            path -> below.isEmpty() || path.startsWith(below + ".") || path.startsWith(below + "["))
        .filter(path -> layout.value(path).equals(Optional.of(rule)))
        .map(Manuscript::above)
        .toList();
  }

  /**
   * Returns whether the node at a path is a removable member of a collection. A sole member may be
   * written without a list.
   */
  public boolean listed(String at) {
    boolean alone =
        layout.value(at).filter(Map.class::isInstance).isPresent()
            && lists(at, schema -> !schema.containsKey("additionalProperties"));
    return alone || (layout.has(at) && !above(at).isEmpty() && lists(above(at), schema -> true));
  }

  /** Returns the path of the last child of {@code at} that the older text does not have. */
  public Optional<String> added(String at, Manuscript older) {
    return layout.paths().stream()
        .filter(path -> !path.isEmpty() && above(path).equals(at) && !older.layout.has(path))
        .reduce((one, next) -> next);
  }

  private static boolean lists(String at, Predicate<Map<?, ?>> which) {
    return Grammar.published()
        .at(at)
        .filter(which)
        .filter(schema -> Takes.of(Grammar.published(), schema).kind() == Blank.Kind.PARTS)
        .isPresent();
  }

  /** Returns every rule id. */
  List<String> rules() {
    return layout.paths().stream()
        .filter(path -> path.endsWith(".rule"))
        .flatMap(path -> layout.value(path).stream())
        .map(Object::toString)
        .distinct()
        .toList();
  }

  /** Returns a section's breadcrumb, such as "Review of a fall, Meeting". */
  public String trail(String at) {
    List<String> names = new ArrayList<>();
    for (String path = at; !path.isEmpty(); path = above(path)) {
      layout
          .value(path)
          .flatMap(Lexicon::title)
          .filter(name -> !names.contains(name))
          .ifPresent(name -> names.add(0, name));
    }
    return String.join(", ", names);
  }

  /** Returns how a message refers to the node at a path: by its quoted name, or by its kind. */
  public String called(String at) {
    if (OwnLimit.isAt(at)) {
      return "this " + PartWords.a(Blanks.LIMIT).replaceFirst("^an? ", "");
    }
    return layout
        .value(at)
        .flatMap(Lexicon::name)
        .map(name -> "“" + name + "”")
        .orElse(
            PartWords.part(at)
                .map(part -> "this " + PartWords.a(part).replaceFirst("^an? ", ""))
                .orElse("this"));
  }

  /** Returns the partnership's source documents, by the names that rules cite. */
  public List<Pick> documents() {
    return Lexicon.keys(lexicon.root(), "documents").entrySet().stream()
        .map(e -> new Pick((String) e.getKey(), Lexicon.name(e), ""))
        .toList();
  }

  public static String above(String path) {
    int cut = Math.max(path.lastIndexOf('.'), path.endsWith("]") ? path.lastIndexOf('[') : -1);
    return cut < 0 ? "" : path.substring(0, cut);
  }

  static String last(String path) {
    return path.substring(above(path).length()).replaceFirst("^\\.", "");
  }

  static String below(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}
