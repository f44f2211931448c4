package org.candour.web.work.waiting;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.work.waiting.ChaseReceipt;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.application.work.waiting.WaitingList;
import org.candour.application.work.waiting.WaitingService;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.log.LogContent;
import org.candour.engine.tasks.Chase;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Waiting for others, and its forms for a reminder and a call. */
@Path("p/{partnership}/waiting")
public class WaitingController extends AbstractPageController {
  private static final String TITLE = "Waiting for others";
  private static final Control<List<String>> TASKS =
      Control.checkboxes("tasks").required("Select at least one task");
  private static final Control<String> WITH = Control.text(LogContent.WITH);
  private static final Control<LocalDate> DAY = Control.date(LogEvent.DAY, "The date of the call");
  private static final Control<LocalDate> PROMISED =
      Control.date(LogEvent.TaskChased.PROMISED, "The promised date");

  @Inject WaitingService service;
  @Inject EmailAvailability email;

  /**
   * View model of either form.
   *
   * @param tasks the label of each task that is still owed, by its id
   * @param boxes the label of each case's box for what was said, by the name of its field
   */
  public record ChaseForm(
      String heading,
      String action,
      String back,
      Map<String, String> tasks,
      Map<String, String> boxes,
      boolean sendsEmail) {}

  @GET
  public Response show(
      @QueryParam("due") @DefaultValue("") String due,
      @QueryParam("page") @DefaultValue("1") int page) {
    return list(due.equals("all"), Math.max(1, page), "");
  }

  @GET
  @Path("remind")
  public Response reminderForm() {
    return open(false);
  }

  @POST
  @Path("remind")
  public Response remind(FormData data) {
    return flow(false, offered())
        .submit(
            data,
            options ->
                service.execute(
                    user(),
                    new ChaseCommand.RemindOfTasks(TASKS.get(data), email.hasServer()),
                    options),
            this::reminded);
  }

  @GET
  @Path("call")
  public Response callForm() {
    return open(true);
  }

  @POST
  @Path("call")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response recordCall(FormData data) {
    Map<String, Control<String>> boxes = boxes();
    Map<String, String> said = new LinkedHashMap<>();
    boxes.forEach((about, box) -> box.find(data).ifPresent(text -> said.put(about, text)));
    return flow(true, offered())
        .controls(WITH, DAY)
        .controls(List.copyOf(boxes.values()))
        .check(typed -> unsaid(boxes, typed))
        .controls(PROMISED)
        .submit(
            data,
            options ->
                service.execute(
                    user(),
                    new ChaseCommand.RecordCall(
                        TASKS.get(data),
                        WITH.find(data).orElse(""),
                        DAY.find(data),
                        said,
                        PROMISED.find(data)),
                    options),
            back(),
            FlashMessage.CALL_RECORDED);
  }

  /** Returns a box for each case that the form was opened for, by its reference. */
  private Map<String, Control<String>> boxes() {
    Map<String, Control<String>> boxes = new LinkedHashMap<>();
    for (String reference : WaitingItem.casesOf(ids())) {
      boxes.put(reference, Control.narrative("said-" + (boxes.size() + 1), "What they said"));
    }
    return boxes;
  }

  private static List<FieldError> unsaid(Map<String, Control<String>> boxes, FormData data) {
    return WaitingItem.casesOf(data.all(TASKS.name())).stream()
        .flatMap(reference -> Stream.ofNullable(boxes.get(reference)))
        .filter(box -> data.text(box.name()).isEmpty())
        .flatMap(box -> box.required("Enter what was said").error(data).stream())
        .toList();
  }

  private Response list(boolean all, int page, String banner) {
    WaitingList list = found(service.list(user(), all, page));
    Page layout = Page.of(list.caller(), MenuSection.WORK, TITLE);
    return PageResponses.show(
        "waiting/waiting.vm",
        banner.isEmpty() ? layout : layout.withBanner(banner),
        WaitingPage.of(list));
  }

  /** Who was not emailed is shown at once, because it is not stored. */
  private Response reminded(Optional<ChaseReceipt> receipt) {
    if (!email.isEnabled(caller())) {
      return PageResponses.redirectTo(back(), FlashMessage.NOT_REMINDED);
    }
    return receipt
        .filter(sent -> !sent.notEmailed().isEmpty())
        .map(
            sent ->
                FormFlow.endingDraft(
                    list(
                        false,
                        1,
                        "We are emailing a reminder to "
                            + Sentence.and(sent.emailed())
                            + ". There is no email address for "
                            + Sentence.and(sent.notEmailed())
                            + ", so ring them instead.")))
        .orElseGet(() -> PageResponses.redirectTo(back(), FlashMessage.REMINDED));
  }

  private Response open(boolean call) {
    List<WaitingItem> items = offered();
    if (items.isEmpty()) {
      return PageResponses.redirectTo(back(), FlashMessage.NOTHING_TO_CHASE);
    }
    FormData filled =
        FormData.empty()
            .with(TASKS.name(), items.stream().map(WaitingItem::id).toList())
            .with(WITH.name(), items.get(0).who())
            .with(DAY.name(), LondonTime.dayOf(now()));
    Optional<LocalDate> first = promise(items.get(0));
    return flow(call, items)
        .show(
            first
                .filter(day -> items.stream().map(this::promise).allMatch(first::equals))
                .map(day -> filled.with(PROMISED.name(), day))
                .orElse(filled));
  }

  private Optional<LocalDate> promise(WaitingItem item) {
    return item.chase()
        .filter(last -> last.awaitsPromise(LondonTime.dayOf(now())))
        .flatMap(Chase::promised);
  }

  private List<String> ids() {
    return new FormData(query())
        .all(WaitingUrls.TASK).stream().limit(WaitingList.PAGE_SIZE).toList();
  }

  private List<WaitingItem> offered() {
    return found(service.withIds(user(), ids()));
  }

  private String from() {
    return new FormData(query()).text(WaitingUrls.FROM);
  }

  private String back() {
    return from().isEmpty() ? WaitingUrls.list(caller()) : CaseHeader.url(caller(), from());
  }

  private FormFlow flow(boolean call, List<WaitingItem> items) {
    Caller caller = caller();
    List<String> ids = ids();
    String title = call ? "Record a call" : "Send a reminder";
    List<String> people = items.stream().map(WaitingItem::who).distinct().toList();
    Map<String, String> tasks = new LinkedHashMap<>();
    Map<String, String> cases = new LinkedHashMap<>();
    for (WaitingItem item : items) {
      WaitingLine line = WaitingLine.of(item, caller, now());
      cases.put(item.row().reference(), line.about().get(0).text());
      tasks.put(
          item.id(),
          line.about().get(0).text()
              + ": "
              + line.name()
              + " ("
              + Sentence.uncapitalise(line.due().text())
              + (line.promise().isEmpty() ? "" : ", " + Sentence.uncapitalise(line.promise()))
              + ")");
    }
    Map<String, String> boxes = new LinkedHashMap<>();
    boxes()
        .forEach(
            (reference, box) ->
                boxes.put(
                    box.name(),
                    "What did they say about "
                        + cases.getOrDefault(reference, "the other case")
                        + "?"));
    ChaseForm view =
        new ChaseForm(
            people.isEmpty() ? title : title + (call ? " with " : " to ") + Sentence.and(people),
            call ? WaitingUrls.call(caller, ids, from()) : WaitingUrls.remind(caller, ids, from()),
            back(),
            tasks,
            boxes,
            email.isEnabled(caller));
    return FormFlow.of(
            call ? "waiting/call.vm" : "waiting/remind.vm",
            Page.of(caller, MenuSection.WORK, title)
                .withBreadcrumbs(Link.to(TITLE, WaitingUrls.list(caller))),
            form -> view)
        .controls(TASKS);
  }
}
