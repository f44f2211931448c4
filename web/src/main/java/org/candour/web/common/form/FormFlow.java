package org.candour.web.common.form;

import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.domain.rule.Reason;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/**
 * The cycle of every form: show it, check its fields, preview it, run its command, and show it
 * again with the input and the reasons if that fails. It owns the statuses, the idempotency key and
 * the version tag. Build one for each request.
 */
public final class FormFlow {
  /** Marks a response that leaves answers unsaved. It is removed before the response is sent. */
  public static final String KEEPS_DRAFT = "Candour-Keeps-Draft";

  /** Marks a page as the answer to a success. It too is removed before the response is sent. */
  public static final String ENDS_DRAFT = "Candour-Ends-Draft";

  /** The hidden field that travels with the answers of a form that saves drafts. */
  public static final String DRAFT_FIELD = "draft-state";

  /** The page's variable that holds a {@link StaleFormMerge} with conflicts. */
  public static final String UNMERGED = "unmerged";

  /** The page's variable that holds the time given to {@link #lastSaved}. */
  public static final String LAST_SAVED = "lastSaved";

  private static final int OK = 200;
  private static final int CONFLICT = 409;
  private static final int REFUSED = 422;
  private static final int VERSION_REQUIRED = 428;

  private final Function<FormView, FormPage> page;
  private final List<Function<FormData, List<FieldError>>> checks = new ArrayList<>();
  private final Map<String, String> controlByEngineField = new HashMap<>();
  private Function<List<Reason>, List<FieldError>> placement =
      reasons -> reasons.stream().map(this::atControl).toList();
  private Optional<Function<FormData, Response>> preview = Optional.empty();
  private Supplier<FormFlow> afterFailure = () -> this;
  private FormData stored = FormData.empty();
  private Optional<Instant> lastSaved = Optional.empty();
  private String versionTag = "";
  private boolean versionRequired;
  private boolean acceptsPastEvent;

  private FormFlow(Function<FormView, FormPage> page) {
    this.page = page;
  }

  /** Starts a flow. The page is built only if it is to be shown. */
  public static FormFlow of(Function<FormView, FormPage> page) {
    return new FormFlow(page);
  }

  /** Starts a flow whose template and layout do not depend on what was entered. */
  public static FormFlow of(String template, Page layout, Function<FormView, Object> view) {
    return of(form -> new FormPage(template, layout, view.apply(form)));
  }

  public FormFlow controls(Control<?>... controls) {
    return controls(List.of(controls));
  }

  /** Checks these fields in order. A refusal that names one of them appears at it. */
  public FormFlow controls(List<? extends Control<?>> controls) {
    for (Control<?> control : controls) {
      checks.add(data -> control.error(data).stream().toList());
      controlByEngineField.put(control.name(), control.name());
    }
    return this;
  }

  /** Adds a check that concerns several fields. */
  public FormFlow check(Function<FormData, List<FieldError>> check) {
    checks.add(check);
    return this;
  }

  /** Shows refusals about this field of the engine at a control with another name. */
  public FormFlow refusalAt(String engineField, String control) {
    controlByEngineField.put(engineField, control);
    return this;
  }

  /** Places every refusal, for a form whose fields come from a framework. */
  public FormFlow refusals(Function<List<Reason>, List<FieldError>> errors) {
    placement = errors;
    return this;
  }

  /** Places each refusal without regard to the others. */
  public FormFlow eachRefusal(Function<Reason, FieldError> error) {
    return refusals(reasons -> reasons.stream().map(error).toList());
  }

  /** Shows every refusal at one control. */
  public FormFlow refusalsAt(String control) {
    return eachRefusal(reason -> FieldError.of(reason, control));
  }

  /** Reads and checks the date on which it happened, which can make it a report of a past event. */
  public FormFlow acceptingPastEvent() {
    acceptsPastEvent = true;
    return check(CommandOptionFields::validate)
        .refusalAt(CommandOptionFields.HAPPENED.name(), CommandOptionFields.HAPPENED.name());
  }

  /** Gives the form the stored values that it shows, and with which a submission is merged. */
  public FormFlow editing(FormData values) {
    stored = values;
    return this;
  }

  /** Gives the exact time with which drafts are compared, for values that are in no journal. */
  public FormFlow lastSaved(Optional<Instant> time) {
    lastSaved = time;
    return this;
  }

  /** Gives the form the version tag of what it shows. */
  public FormFlow version(String tag) {
    versionTag = tag;
    return this;
  }

  /** Like {@link #version(String)}, but also refuses a submission that has no tag. */
  public FormFlow requiredVersion(String tag) {
    versionRequired = true;
    return version(tag);
  }

  /**
   * Shows a failed command on a form that is loaded again, so that it has the latest state and tag.
   */
  public FormFlow reloading(Supplier<FormFlow> current) {
    afterFailure = current;
    return this;
  }

  /**
   * Shows valid answers for checking before they are sent. The handler needs {@code @HasPreview}.
   */
  public FormFlow preview(Function<FormData, FormPage> checkPage) {
    return preview(Outcome.Done::new, (data, same) -> checkPage.apply(data));
  }

  /**
   * Shows valid answers for checking, with a forecast of the command's effect, which may itself be
   * refused.
   */
  public <T> FormFlow preview(
      Function<FormData, Outcome<T>> forecast, BiFunction<FormData, T, FormPage> checkPage) {
    preview =
        Optional.of(
            data ->
                respond(
                    data,
                    forecast.apply(data),
                    effect -> render(OK, data, List.of(), form -> checkPage.apply(data, effect))));
    return this;
  }

  /** Keeps the draft after a redirect that has saved none of its form, or only part. */
  public static Response keepingDraft(Response response) {
    return Response.fromResponse(response).header(KEEPS_DRAFT, "yes").build();
  }

  /** Answers a form that is no longer available to its user, and keeps their draft. */
  public static Response unavailable(String nextUrl) {
    return keepingDraft(PageResponses.redirectTo(nextUrl, FlashMessage.FORM_UNAVAILABLE));
  }

  /** Deletes the draft, for a success that answers with a confirmation of its own. */
  public static Response endingDraft(Response response) {
    return Response.fromResponse(response).header(ENDS_DRAFT, "yes").build();
  }

  public Response show() {
    return show(stored);
  }

  /** Shows the form with these values and no errors. */
  public Response show(FormData data) {
    return render(OK, data, List.of(), page);
  }

  /** Merges a form that is {@link #editing} stored values, and submits the result. */
  public <T> Response save(
      FormData sent,
      BiFunction<FormData, CommandOptions, Outcome<T>> command,
      String nextUrl,
      FlashMessage message) {
    return merge(
        sent, data -> submit(data, options -> command.apply(data, options), nextUrl, message));
  }

  /**
   * Continues with a submission in which each answer that the user left alone has its stored value.
   * If a colleague has changed the same answer as the user, it shows both instead.
   */
  public Response merge(FormData sent, Function<FormData, Response> next) {
    FormData data = FormBaseline.removedFrom(sent);
    Optional<FormBaseline> opened = FormBaseline.parse(sent.text(FormBaseline.FIELD));
    if (opened.isEmpty()) {
      return next.apply(data);
    }
    StaleFormMerge merge = StaleFormMerge.of(opened.get(), data.fields(), stored.fields());
    return merge.conflicts().isEmpty()
        ? next.apply(FormData.of(merge.fields()))
        : render(CONFLICT, stored, List.of(), page, Map.of(UNMERGED, merge));
  }

  /** Runs the command if the form is valid, and redirects with a banner. */
  public <T> Response submit(
      FormData data,
      Function<CommandOptions, Outcome<T>> command,
      String nextUrl,
      FlashMessage message) {
    return submit(data, command, result -> PageResponses.redirectTo(nextUrl, message));
  }

  /** Runs the command if the form is valid and any preview has been confirmed. */
  public <T> Response submit(
      FormData data,
      Function<CommandOptions, Outcome<T>> command,
      Function<T, Response> onSuccess) {
    return ifValid(
        data,
        () -> respond(data, command.apply(options(data)), onSuccess.andThen(FormFlow::succeeded)));
  }

  /**
   * The same for a form that shows what a colleague has changed meanwhile, given the current state.
   */
  public <T> Response submit(
      FormData data,
      Function<CommandOptions, Outcome<T>> command,
      Function<T, Response> onSuccess,
      Function<T, Response> onChanged) {
    return ifValid(
        data,
        () -> {
          Outcome<T> outcome = command.apply(options(data));
          return outcome instanceof Outcome.Changed<T> changed
              ? onChanged.apply(changed.current())
              : respond(data, outcome, onSuccess.andThen(FormFlow::succeeded));
        });
  }

  /**
   * The same for an action that nothing can refuse, such as a search or the next page of a form.
   */
  public Response ifValid(FormData data, Supplier<Response> action) {
    if (data.fields().containsKey(FormBaseline.FIELD)) {
      throw new BadRequestException("A form that edits stored values must be merged first");
    }
    List<FieldError> errors = errors(data);
    if (!errors.isEmpty()) {
      return reject(data, errors);
    }
    if (preview.isPresent() && data.is("stage", "change")) {
      return show(data);
    }
    if (preview.isPresent() && !data.is("stage", "send")) {
      return preview.get().apply(data);
    }
    if (versionRequired && CommandOptionFields.VERSION_TAG.find(data).isEmpty()) {
      return render(
          VERSION_REQUIRED,
          data,
          List.of(FieldError.of(FailureReasons.missingVersion(), "")),
          page);
    }
    return action.get();
  }

  /** Continues after a step that comes before the form's checks, or shows why that step failed. */
  public <T> Response after(FormData data, Outcome<T> step, Function<T, Response> next) {
    return respond(data, step, next);
  }

  /** Returns what its checks find, so that another form can include its fields. */
  public List<FieldError> errors(FormData data) {
    return checks.stream().flatMap(check -> check.apply(data).stream()).distinct().toList();
  }

  /** Places refusals at its controls. */
  public List<FieldError> place(List<Reason> reasons) {
    return placement.apply(reasons);
  }

  /** Shows the form again with errors that were found outside its checks. */
  public Response reject(FormData data, List<FieldError> errors) {
    return render(REFUSED, data, errors, page);
  }

  /** Shows the form again because someone else has changed the same thing. */
  public Response conflict(FormData data, List<FieldError> errors) {
    return render(CONFLICT, data, errors, page);
  }

  /** A redirect needs no mark, and any other status is the failure of a further command. */
  private static Response succeeded(Response response) {
    return response.getStatus() == OK ? endingDraft(response) : response;
  }

  private CommandOptions options(FormData data) {
    return CommandOptionFields.options(acceptsPastEvent ? data : data.with("basis", "act"));
  }

  private <T> Response respond(FormData data, Outcome<T> outcome, Function<T, Response> onSuccess) {
    if (outcome instanceof Outcome.Done<T> done) {
      Response success = onSuccess.apply(done.result());
      return done.wordsWithheld() ? PageResponses.sayingWordsAreWithheld(success) : success;
    }
    List<FieldError> errors = place(FailureReasons.of(outcome));
    FormFlow current = afterFailure.get().editing(stored);
    return outcome instanceof Outcome.Refused<T>
        ? current.reject(data, errors)
        : current.conflict(data, errors);
  }

  private FieldError atControl(Reason reason) {
    return FieldError.of(reason, reason.field().map(controlByEngineField::get).orElse(""));
  }

  private Response render(
      int status, FormData data, List<FieldError> errors, Function<FormView, FormPage> builder) {
    return render(status, data, errors, builder, Map.of());
  }

  private Response render(
      int status,
      FormData data,
      List<FieldError> errors,
      Function<FormView, FormPage> builder,
      Map<String, Object> more) {
    FormView form = new FormView(data, errors, versionTag, stored);
    FormPage shown = builder.apply(form);
    Page layout = errors.isEmpty() ? shown.layout() : shown.layout().failing(true);
    Map<String, Object> variables = new HashMap<>(more);
    variables.putAll(Map.of("page", layout, "view", shown.view(), "form", form));
    lastSaved.ifPresent(time -> variables.put(LAST_SAVED, time));
    Response response = PageResponses.render(status, shown.template(), variables);
    return data.fields().containsKey(DRAFT_FIELD) ? keepingDraft(response) : response;
  }
}
