package org.candour.web.assurance.scrutiny;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.common.command.SamplingCommand;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.scrutiny.SampleDraw;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;

/** The form on which a scrutineer specifies a sample. */
public record SampleForm(Framework framework) {
  private static final int DEFAULT_SIZE = 10;
  private static final String INVALID_SIZE =
      "The number of cases must be a whole number from 1 to " + SampleDraw.MOST;

  private static final Control<LocalDate> FROM =
      Control.date("from", "The start date").required("Enter the start date");
  private static final Control<LocalDate> TO =
      Control.date("to", "The end date").required("Enter the end date");
  static final Control<Integer> SIZE =
      Control.text("size")
          .required(INVALID_SIZE)
          .check(text -> text.matches("[0-9]{1,6}"), INVALID_SIZE)
          .map(Integer::valueOf)
          .check(size -> size >= 1 && size <= SampleDraw.MOST, INVALID_SIZE);

  /** Returns the last year. */
  static FormData defaults(LocalDate today) {
    return FormData.empty()
        .with(FROM.name(), InclusiveDateRange.yearTo(today).from())
        .with(TO.name(), today)
        .with(SIZE.name(), Integer.toString(DEFAULT_SIZE));
  }

  FormFlow flow(Function<FormView, FormPage> page) {
    return FormFlow.of(page)
        .controls(FROM, TO)
        .check(SampleForm::checkOrder)
        .controls(concept(), SIZE);
  }

  /** Returns the cases that a valid form asks for. */
  SamplingFrame frame(FormData data) {
    return new SamplingFrame(FROM.get(data), TO.get(data), concept().find(data));
  }

  SamplingCommand.DrawSample command(FormData data) {
    return new SamplingCommand.DrawSample(frame(data), SIZE.get(data), SamplingCommand.RANDOM_SEED);
  }

  /** Returns the partnership's current kinds of review, plus "any". */
  public List<Option> kinds() {
    List<Option> kinds = new ArrayList<>();
    kinds.add(new Option("", "All types of review"));
    concepts().forEach(concept -> kinds.add(new Option(concept, Sentence.capitalise(concept))));
    return kinds;
  }

  public int maxSize() {
    return SampleDraw.MOST;
  }

  private List<String> concepts() {
    return framework.caseTypes().stream().map(ReviewType::concept).distinct().sorted().toList();
  }

  private Control<String> concept() {
    return Control.text("concept")
        .check(concepts()::contains, "Select a type of review from the list");
  }

  private static List<FieldError> checkOrder(FormData data) {
    boolean reversed =
        FROM.find(data).flatMap(from -> TO.find(data).filter(from::isAfter)).isPresent();
    return reversed
        ? List.of(
            FieldError.input(TO.name(), "The end date must be the same as or after the start date"))
        : List.of();
  }
}
