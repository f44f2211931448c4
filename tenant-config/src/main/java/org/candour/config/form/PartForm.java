package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.form.Blank.Branch;
import org.candour.config.form.Blank.Kind;

/**
 * The form for one section of a policy: its rule and the fields that the schema defines for it.
 *
 * @param at the section's path, or that of the collection it is being added to
 * @param part the name of its schema definition
 * @param adding whether the section is new
 * @param value its current entries
 */
public record PartForm(
    Manuscript text,
    String at,
    String part,
    boolean adding,
    Map<String, Object> value,
    List<Blank> blanks,
    Optional<RuleForm> rule)
    implements Sheet {
  /** For each section that can be written as a single text, the key that the text sets. */
  private static final Map<String, String> ALONE =
      Map.of("option", "name", "what a step must contain", "name", "chair", "post");

  private static final Set<String> NOTHING = Set.of("not set", "none");

  /** Creates the form for editing the section at a path. */
  public static PartForm of(Manuscript text, String at, String part) {
    return form(text, at, part, false, named(text, at, part));
  }

  /** Creates the form for adding a section to the collection at a path. */
  public static PartForm adding(Manuscript text, String at, String part) {
    return form(text, at, part, true, Map.of());
  }

  private static PartForm form(
      Manuscript text, String at, String part, boolean adding, Map<String, Object> value) {
    Blanks blanks = Blanks.of(part);
    boolean fact = part.equals("question") && !adding && !value.containsKey("name");
    List<String> ofQuestion =
        fact ? Blanks.of("field keys").all().stream().map(Blank::name).toList() : List.of();
    return new PartForm(
        text,
        at,
        part,
        adding,
        value,
        blanks.all().stream()
            .filter(one -> !ofQuestion.contains(one.name()))
            .filter(
                one ->
                    !at.isEmpty()
                        || one.kind()
                            != Kind.LABELS) // At the root these are edited as separate lists.
            .toList(),
        Optional.of(
                RuleForm.of(text, adding ? "" : at, blanks.needsRule() && !ALONE.containsKey(part)))
            .filter(its -> blanks.ruled() || part.equals(Blanks.LIMIT)));
  }

  /** Returns the section's entries, expanding the single-text shorthand. */
  private static Map<String, Object> named(Manuscript text, String at, String part) {
    Object value = text.layout().value(at).orElse("");
    boolean isPlain = value instanceof String said && !said.isEmpty() && !NOTHING.contains(said);
    return isPlain && ALONE.containsKey(part) ? Map.of(ALONE.get(part), value) : text.keys(at);
  }

  @Override
  public Map<String, List<String>> shown() {
    Map<String, List<String>> shown = new LinkedHashMap<>();
    rule.ifPresent(its -> shown.putAll(its.shown()));
    shown(blanks, shown);
    return MoreThanHalf.shown(this, shown);
  }

  private void shown(List<Blank> some, Map<String, List<String>> shown) {
    for (Blank blank : some) {
      if (blank.kind() == Kind.WHICH) {
        now(blank, value).ifPresent(branch -> shown.put(blank.name(), List.of(branch.key())));
        blank.branches().forEach(branch -> shown(branch.blanks(), shown));
      } else if (!blank.kind().apart() && value.containsKey(blank.key())) {
        shown.putAll(Replies.fields(blank, value.get(blank.key())));
      }
    }
  }

  @Override
  public List<Wrong> wrong(Sent sent) {
    Sent said = MoreThanHalf.said(this, sent);
    List<Wrong> wrong = new ArrayList<>(new PartAnswers(this, said).wrong());
    wrong.addAll(MoreThanHalf.wrong(this, said));
    return wrong;
  }

  @Override
  public Sent understood(Sent sent) {
    Sent said = MoreThanHalf.said(this, sent);
    return wrong(said).isEmpty() ? said : Misfit.understood(this, said);
  }

  /** Returns the path to delete to remove the whole section; empty if it cannot be removed. */
  public Optional<String> removable() {
    if (adding) {
      return Optional.empty();
    }
    return part.equals(Blanks.LIMIT) ? OwnLimit.in(text, at) : Optional.of(at).filter(text::listed);
  }

  /** Returns the key that the single-text shorthand sets; empty if there is none. */
  String alone() {
    return ALONE.getOrDefault(part, "");
  }

  /** Returns the variant selected in the submission. */
  Optional<Branch> chosen(Blank which, Sent sent) {
    String said = sent.text(which.name());
    return which.branches().stream().filter(branch -> branch.key().equals(said)).findFirst();
  }

  /** Returns the variant that the value currently has. The first variant is the default. */
  public static Optional<Branch> now(Blank which, Map<?, ?> value) {
    List<Branch> all = which.branches();
    Optional<Branch> told =
        all.stream().skip(1).filter(branch -> value.containsKey(branch.key())).findFirst();
    return told.isPresent() || value.isEmpty() ? told : Optional.of(all.get(0));
  }

  @Override
  public List<Edit> edits(Sent typed) {
    Sent sent = MoreThanHalf.said(this, typed);
    Map<String, Object> now = new LinkedHashMap<>(value);
    fill(blanks, sent, now);
    List<Edit> edits = new ArrayList<>();
    OwnDocument own = new OwnDocument(text, sent);
    rule.ifPresent(its -> ruled(its.sent(own.named()), sent, now, edits));
    if (adding) {
      edits.add(added(now));
    } else {
      edits.addAll(0, changed(now));
    }
    if (rule.isPresent() && !edits.isEmpty()) {
      edits.addAll(0, own.edits());
    }
    return edits;
  }

  /** Returns the keyword that can replace the section, such as "not set". */
  public static Optional<String> silence(String at) {
    return Grammar.published()
        .at(at)
        .flatMap(
            schema ->
                Takes.of(Grammar.published(), schema).plain().stream()
                    .filter(NOTHING::contains)
                    .findFirst())
        .or(() -> at.endsWith(".chair") ? Optional.of("not set") : Optional.empty());
  }

  private List<Edit> changed(Map<String, Object> now) {
    Optional<Object> before = text.layout().value(at);
    if (before.isEmpty()) {
      return List.of(first(at, now));
    }
    String alone = alone();
    boolean isPlain = before.get() instanceof String && now.keySet().equals(Set.of(alone));
    return Edits.between(at, before.get(), isPlain ? now.getOrDefault(alone, "") : now);
  }

  private void fill(List<Blank> some, Sent sent, Map<String, Object> now) {
    for (Blank blank : some) {
      if (blank.kind() == Kind.WHICH) {
        chosen(blank, sent).ifPresent(branch -> fill(blank, branch, sent, now));
      } else if (!blank.kind().apart()) {
        Replies.read(blank, sent, Optional.ofNullable(value.get(blank.key())))
            .ifPresentOrElse(said -> now.put(blank.key(), said), () -> now.remove(blank.key()));
      }
    }
  }

  /** Applies the selected variant and removes the keys of the others. */
  private void fill(Blank which, Branch branch, Sent sent, Map<String, Object> now) {
    Set<String> mine = Blanks.keys(branch.blanks());
    which.branches().stream()
        .flatMap(other -> Blanks.keys(other.blanks()).stream())
        .filter(key -> !mine.contains(key))
        .forEach(now::remove);
    fill(branch.blanks(), sent, now);
  }

  private void ruled(RuleForm said, Sent sent, Map<String, Object> now, List<Edit> edits) {
    String same = sent.text(RuleForm.SAME);
    if (!same.isEmpty()) {
      now.put("rule", same);
    } else if (said.id().isEmpty() && said.isSaid()) {
      now.put("rule", NewIds.rule(neighbour(), text.rules()));
      now.putAll(said.keys(Map.of()));
    } else if (now.containsKey("says")) {
      Map<String, Object> keys = said.keys(now);
      now.clear();
      now.putAll(keys);
      if (!said.twin().isEmpty() && !sent.text(RuleForm.NUMBER).isEmpty()) {
        now.put("rule", NewIds.rule(said.id(), text.rules()));
      }
    } else {
      edits.addAll(said.elsewhere(text, at));
    }
  }

  /** Returns the id of the nearest enclosing rule, whose numbering a new rule continues. */
  private String neighbour() {
    for (String path = at; !path.isEmpty(); path = Manuscript.above(path)) {
      Object rule = text.keys(path).get("rule");
      if (rule instanceof String id) {
        return id;
      }
    }
    List<String> all = text.rules();
    return all.isEmpty() ? "R-" : all.get(all.size() - 1);
  }

  private Edit added(Map<String, Object> now) {
    Object into = text.layout().value(at).orElse("");
    boolean listed = Grammar.published().at(at).map(schema -> !named(schema)).orElse(false);
    if (listed) {
      return into instanceof List<?>
          ? new Edit.Add(at, Optional.empty(), now)
          : into instanceof Map<?, ?> one
              ? new Edit.Put(at, List.of(one, now))
              : into(List.of(now));
    }
    String id = NewIds.of(Lexicon.name(now).orElse("new"), SharedIds.taken(text, at));
    return into instanceof Map<?, ?>
        ? new Edit.Add(at, Optional.of(id), now)
        : into(Map.of(id, now));
  }

  private Edit into(Object all) {
    return text.layout().has(at) ? new Edit.Put(at, all) : first(at, all);
  }

  /** Adds a value at a new path, creating any missing parents. */
  private Edit first(String path, Object value) {
    String above = Manuscript.above(path);
    return above.isEmpty() || text.layout().has(above)
        ? new Edit.Add(above, Optional.of(Manuscript.last(path)), value)
        : first(above, Map.of(Manuscript.last(path), value));
  }

  private static boolean named(Map<?, ?> schema) {
    return schema.containsKey("additionalProperties");
  }
}
