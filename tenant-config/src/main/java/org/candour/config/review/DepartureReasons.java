package org.candour.config.review;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/**
 * The reasons in a draft for weakening national rules, and which changes each was given for.
 *
 * <p>The editor stores a fingerprint of the reason and of each change beside it. A reason that does
 * not match its fingerprint was written in the text, where its author sees the whole change, so it
 * covers everything.
 */
record DepartureReasons(EditablePolicy draft) {
  static String fingerprint(String text) {
    return HexFormat.of().toHexDigits(text.replaceAll("\\s+", " ").strip().hashCode());
  }

  /** Returns the reason that the draft gives, unless it is carried over from the base version. */
  Optional<String> given(String rule, EditablePolicy base) {
    boolean answeredAgain =
        !recorded(rule).isEmpty()
            && !recorded(rule).equals(new DepartureReasons(base).recorded(rule));
    return draft
        .at(NationalRuleParser.DEPARTURES)
        .findText(rule)
        .filter(reason -> !reason.isBlank())
        .filter(
            reason ->
                answeredAgain || !base.at(NationalRuleParser.DEPARTURES).get(rule).is(reason));
  }

  boolean covers(String rule, String reason, Set<String> changes) {
    return !recorded(rule).contains(fingerprint(reason)) || recorded(rule).containsAll(changes);
  }

  /**
   * Returns the text with an answer, which follows the earlier reason if that still explains a
   * change.
   */
  String with(Departure departure, String answer) {
    String reason =
        departure
            .earlierReason()
            .filter(
                earlier ->
                    !answer.contains(earlier)
                        && !Collections.disjoint(
                            recorded(departure.rule()), departure.fingerprints()))
            .map(earlier -> Sentence.withFullStop(earlier) + " " + answer)
            .orElse(answer);
    PolicyNode reasons =
        draft.at(NationalRuleParser.DEPARTURES).orEmpty().put(departure.rule(), reason);
    PolicyNode covered =
        draft
            .at(NationalRuleParser.COVERED)
            .orEmpty()
            .put(
                departure.rule(),
                fingerprint(reason)
                    + " "
                    + String.join(" ", new TreeSet<>(departure.fingerprints())));
    return YamlEdits.set(
        YamlEdits.set(draft.yaml(), reasons.path(), reasons), covered.path(), covered);
  }

  private List<String> recorded(String rule) {
    return draft
        .at(NationalRuleParser.COVERED)
        .findText(rule)
        .map(text -> List.of(text.split(" ", -1)))
        .orElse(List.of());
  }
}
