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
 * The form for one part of a policy: the rule behind it, and what the schema says that it holds.
 *
 * @param at where the part stands, or what it is to be added to
 * @param part its name in the schema
 * @param adding whether it is new
 * @param value what stands there now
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
  /** What a part says when it is written as one text. */
  private static final Map<String, String> ALONE =
      Map.of("option", "name", "what a step must contain", "name", "chair", "post");

  private static final Set<String> NOTHING = Set.of("not set", "none");

  /** The form for what stands at a path. */
  public static PartForm of(Manuscript text, String at, String part) {
    return form(text, at, part, false, named(text, at, part));
  }

  /** The form for one more of what a path lists. */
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
            .filter(one -> !at.isEmpty() || one.kind() != Kind.LABELS) // lists of their own
            .toList(),
        Optional.of(
                RuleForm.of(text, adding ? "" : at, blanks.needsRule() && !ALONE.containsKey(part)))
            .filter(its -> blanks.ruled() || part.equals(Blanks.LIMIT)));
  }

  /** A part of which only one thing is said may be written as that alone. */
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

  /** What is taken out where it goes as a whole; nothing where it cannot. */
  public Optional<String> removable() {
    if (adding) {
      return Optional.empty();
    }
    return part.equals(Blanks.LIMIT) ? OwnLimit.in(text, at) : Optional.of(at).filter(text::listed);
  }

  /** What it says where it is written as one text. */
  String alone() {
    return ALONE.getOrDefault(part, "");
  }

  /** The kind that was chosen, or that it is. */
  Optional<Branch> chosen(Blank which, Sent sent) {
    String said = sent.text(which.name());
    return which.branches().stream().filter(branch -> branch.key().equals(said)).findFirst();
  }

  /** The kind that it is now; the first one is what none of the others is. */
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

  /** What may stand there instead of a part: "not set". */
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

  /** What the other kinds ask falls away. */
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

  /** The rule nearest above, whose number the new one follows. */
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

  /** Writes what is not there yet, with the parts above it that are not there either. */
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
