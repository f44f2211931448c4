package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.Agency;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.pathway.ReviewType;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.DayDoubts;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.LastWord;
import org.candour.web.form.Line;
import org.candour.web.form.Question;
import org.candour.web.form.Revision;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.ReasonView;

/**
 * A referral form for one review type: the framework's questions, the submitted answers and the
 * resulting command.
 */
record ReferralForm(ReviewType type, Caller caller, Submitted said, Optional<CaseView> into) {

  /** Creates the form of a referral that opens a new case. */
  static ReferralForm of(ReviewType type, Caller caller, Submitted said) {
    return new ReferralForm(type, caller, said, Optional.empty());
  }

  ReferralPage page(String address, List<FieldError> wrong) {
    return new ReferralPage(
        type.name(),
        into.map(CaseHead::name).orElse(""),
        address + Addresses.of(type.id()),
        address,
        ReasonView.of(type.referral().rule()),
        agencies(),
        FieldError.with("agency", wrong),
        Line.of(known(), knownFacts().values()),
        into.map(v -> CaseHead.address(caller, v.reference()) + "/facts").orElse(""),
        fields().stream()
            .map(
                f -> Question.of(FormAnswers.FACT + f.id(), f, Optional.empty(), true, said, wrong))
            .toList(),
        type.referral().asks().stream().map(a -> question(a, wrong)).toList(),
        answers(),
        said.carried(),
        revision().shown(),
        doubts().asked(),
        TermsFields.of(said, asksWhy(wrong), "", wrong),
        ErrorSummary.of(wrong),
        List.of());
  }

  private boolean asksWhy(List<FieldError> wrong) {
    return wrong.stream().anyMatch(FieldError::yields);
  }

  private Question question(Ask ask, List<FieldError> wrong) {
    return Question.of(
        FormAnswers.ANSWER + ask.field().id(), ask.field(), ask.rule(), false, said, wrong);
  }

  /**
   * Returns the facts to ask for, in framework order. Known facts are omitted, unless another user
   * recorded them while this form was being filled in.
   */
  private List<Field> fields() {
    List<Field> written = revision().touched();
    return wanted().filter(f -> !isKnown(f) || written.contains(f)).toList();
  }

  private List<Field> known() {
    List<Field> asked = fields();
    return wanted().filter(f -> !asked.contains(f)).toList();
  }

  private Revision revision() {
    return new Revision(FormAnswers.FACT, wanted().toList(), knownFacts().values(), said);
  }

  /**
   * Returns an error for each fact that was recorded while this form was open and conflicts with
   * its answer.
   */
  List<FieldError> overtaken() {
    return into.map(view -> revision().overtaken(field -> new LastWord(view).on(field.id())))
        .orElse(List.of());
  }

  private DayDoubts doubts() {
    return new DayDoubts(
        FormAnswers.FACT, caller.framework(), allFacts(), facts().values().keySet(), said);
  }

  Facts allFacts() {
    Map<String, Value> all = new HashMap<>(knownFacts().values());
    all.putAll(facts().values());
    return new Facts(all);
  }

  private Stream<Field> wanted() {
    return caller.framework().facts().values().stream()
        .filter(f -> type.referral().facts().contains(f.id()));
  }

  private Facts knownFacts() {
    return into.map(v -> v.assessment().facts()).orElse(Facts.none());
  }

  private boolean isKnown(Field field) {
    return knownFacts()
        .said(field.id())
        .filter(v -> !(v.open() instanceof Value.NotKnown))
        .isPresent();
  }

  /**
   * Returns the agencies that the caller may refer for: their own, or any for the business unit.
   */
  private List<Question.Pick> agencies() {
    return caller.framework().agencies().values().stream()
        .filter(a -> caller.runs() || caller.agencies().contains(a.id()))
        .map(a -> new Question.Pick(a.id(), a.name(), a.id().equals(agency())))
        .toList();
  }

  private String agency() {
    String sent = said.text("agency");
    return sent.isEmpty() && caller.agencies().size() == 1 && !caller.runs()
        ? caller.agencies().iterator().next()
        : sent;
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (!caller.framework().agencies().containsKey(agency())) {
      wrong.add(FieldError.input("agency", "Choose the agency that refers"));
    }
    wrong.addAll(overtaken());
    wrong.addAll(facts().wrong());
    wrong.addAll(doubts().wrong());
    wrong.addAll(FormAnswers.of(asks(), said).wrong());
    wrong.addAll(TermsFields.wrong(said));
    return wrong;
  }

  private FormAnswers facts() {
    return FormAnswers.read(FormAnswers.FACT, fields(), said);
  }

  private List<Ask> asks() {
    Facts facts = allFacts();
    return type.referral().asks().stream().filter(a -> a.applies("", facts)).toList();
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked = type.referral().asks().stream().anyMatch(a -> a.field().id().equals(field));
    String control =
        asked
            ? FormAnswers.ANSWER + field
            : type.referral().facts().contains(field) ? FormAnswers.FACT + field : ownField(field);
    return FieldError.of(reason, control);
  }

  private static String ownField(String field) {
    return switch (field) {
      case "agency", "why" -> field;
      case "happened" -> "basis";
      default -> "";
    };
  }

  private List<Line> answers() {
    List<Line> lines = new ArrayList<>();
    Optional.ofNullable(caller.framework().agencies().get(agency()))
        .map(Agency::name)
        .ifPresent(n -> lines.add(new Line("Referred by", n)));
    lines.addAll(Line.of(fields(), facts().values()));
    lines.addAll(
        Line.of(asks().stream().map(Ask::field).toList(), FormAnswers.of(asks(), said).values()));
    if (said.is("basis", "report")) {
      TermsFields.terms(said).happened().ifPresent(w -> lines.add(new Line("Received", w.words())));
    }
    return lines;
  }

  /** Builds the command that opens the review in an existing case. */
  Command.OnCase opening() {
    return new Command.OpenReview(
        type.id(), agency(), facts().values(), FormAnswers.of(asks(), said).values());
  }

  Command.Refer command() {
    return new Command.Refer(
        type.id(), agency(), facts().values(), FormAnswers.of(asks(), said).values());
  }
}
