package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.defect.Defect;
import org.candour.config.form.Manuscript;
import org.candour.config.form.Spot;
import org.candour.config.plain.Clause;
import org.candour.config.plain.PolicyChanges.Changed;
import org.candour.config.plain.Statement;
import org.candour.rule.Saying;

/**
 * A sentence of the draft, with its edit actions.
 *
 * @param topic empty if it continues the previous sentence
 * @param change the URL for editing it; empty if it can be edited only as text
 * @param removal the URL for removing it; empty if it is less than a whole section
 * @param was its previous wording; empty if unchanged
 * @param wrong the validation errors in what it describes
 */
public record SentenceView(
    String topic,
    String says,
    List<Saying> parts,
    boolean silent,
    String change,
    String removal,
    boolean changed,
    String was,
    List<String> wrong) {

  static SentenceView of(
      OpenDraft draft,
      Clause clause,
      Statement one,
      String topic,
      List<Changed> changes,
      List<Defect> defects) {
    Manuscript text = draft.read().text().orElseThrow();
    String rule = clause.rule().id().value();
    Spot spot = Spot.of(text, one.at(), rule);
    Optional<Changed> change =
        changes.stream()
            .filter(its -> its.at().equals(one.at()) && its.rule().equals(rule))
            .filter(its -> its.topic().equals(one.topic()) && !its.is().isEmpty())
            .filter(its -> its.is().get(0).equals(one.says()))
            .findFirst();
    return new SentenceView(
        topic,
        one.says(),
        one.parts(),
        one.silent(),
        spot.asked() ? draft.part(one.at(), rule) : "",
        Spot.said(text, clause, one).map(draft::removal).orElse(""),
        change.isPresent(),
        change.map(Changed::was).filter(was -> !was.isEmpty()).map(Statement::inOne).orElse(""),
        wrong(draft, one, defects));
  }

  private static List<String> wrong(OpenDraft draft, Statement one, List<Defect> defects) {
    List<String> wrong = new ArrayList<>();
    for (Defect defect : defects) {
      if (within(defect.place().path(), one.at())) {
        wrong.add(draft.plain().line(defect));
      }
    }
    return wrong;
  }

  static boolean within(String path, String at) {
    return path.equals(at) || path.startsWith(at + ".") || path.startsWith(at + "[");
  }
}
