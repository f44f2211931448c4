package org.candour.web.common.form;

import jakarta.ws.rs.core.Response;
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
  /**
   * Marks a successful response after which the form's draft is kept. It is removed before the
   * response is sent.
   */
  public static final String KEEPS_DRAFT = "Candour-Keeps-Draft";

  /** Marks a page with no banner as a success. It too is removed before the response is sent. */
  public static final String ENDS_DRAFT = "Candour-Ends-Draft";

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

  /** Reads and checks the date on which it happened, which can make it a report of a past event. */
  public FormFlow acceptingPastEvent() {
    acceptsPastEvent = true;
    return check(CommandOptionFields::validate)
        .refusalAt(CommandOptionFields.HAPPENED.name(), CommandOptionFields.HAPPENED.name());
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

  /** Keeps the draft after a success, for a button that records only part of its form. */
  public static Response keepingDraft(Response response) {
    return Response.fromResponse(response).header(KEEPS_DRAFT, "yes").build();
  }

  /** Deletes the draft, for a success that answers with a confirmation of its own. */
  public static Response endingDraft(Response response) {
    return Response.fromResponse(response).header(ENDS_DRAFT, "yes").build();
  }

  public Response show() {
    return show(FormData.empty());
  }

  /** Shows the form with these values and no errors. */
  public Response show(FormData data) {
    return render(OK, data, List.of(), page);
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
    return ifValid(data, () -> respond(data, command.apply(options(data)), onSuccess));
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
              : respond(data, outcome, onSuccess);
        });
  }

  /**
   * The same for an action that nothing can refuse, such as a search or the next page of a form.
   */
  public Response ifValid(FormData data, Supplier<Response> action) {
    List<FieldError> errors = checks.stream().flatMap(check -> check.apply(data).stream()).toList();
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

  /** Shows the form again with errors that were found outside its checks. */
  public Response reject(FormData data, List<FieldError> errors) {
    return render(REFUSED, data, errors, page);
  }

  /** Shows the form again because someone else has changed the same thing. */
  public Response conflict(FormData data, List<FieldError> errors) {
    return render(CONFLICT, data, errors, page);
  }

  private CommandOptions options(FormData data) {
    return CommandOptionFields.options(acceptsPastEvent ? data : data.with("basis", "act"));
  }

  private <T> Response respond(FormData data, Outcome<T> outcome, Function<T, Response> onSuccess) {
    if (outcome instanceof Outcome.Done<T> done) {
      return onSuccess.apply(done.result());
    }
    List<FieldError> errors = placement.apply(FailureReasons.of(outcome));
    FormFlow current = afterFailure.get();
    return outcome instanceof Outcome.Refused<T>
        ? current.reject(data, errors)
        : current.conflict(data, errors);
  }

  private FieldError atControl(Reason reason) {
    return FieldError.of(reason, reason.field().map(controlByEngineField::get).orElse(""));
  }

  private Response render(
      int status, FormData data, List<FieldError> errors, Function<FormView, FormPage> builder) {
    FormView form = new FormView(data, errors, versionTag);
    FormPage shown = builder.apply(form);
    Page layout = errors.isEmpty() ? shown.layout() : shown.layout().failing(true);
    return PageResponses.render(
        status, shown.template(), Map.of("page", layout, "view", shown.view(), "form", form));
  }
}
