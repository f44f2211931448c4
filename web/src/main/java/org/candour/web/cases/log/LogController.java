package org.candour.web.cases.log;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.work.log.LogService;
import org.candour.application.work.log.LogView;
import org.candour.domain.time.LondonTime;
import org.candour.http.DownloadResponses;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** A case's Log tab, and its forms. */
@Path("p/{partnership}/cases/{reference}/log")
public class LogController extends AbstractPageController {
  private static final Control<Long> PLACE =
      Control.text("place")
          .check(text -> text.matches("[0-9]{1,9}"), "Select an entry")
          .map(Long::valueOf)
          .required("Select an entry");

  @Inject LogService service;

  /** Shows the log or, if the address names a to-do, the form that changes it. */
  @GET
  public Response show(@QueryParam("page") @DefaultValue("1") int page) {
    LogView log = found(service.view(user(), reference));
    if (!log.view().toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(log.view());
    }
    return toDoForm(log)
        .map(form -> form.flow().show())
        .orElseGet(() -> flow(log, Math.max(1, page)).show(opening(log, "")));
  }

  /** Adds an entry, unless the address or the {@code do} field asks for something else. */
  @POST
  @AcceptsFileUpload(besideAnswers = LogService.MAX_EMAIL_BYTES)
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) throws IOException {
    LogView log = found(service.view(user(), reference));
    if (!log.view().toDeclare().isEmpty()) {
      return FormFlow.keepingDraft(CaseHeader.redirectToDeclarations(log.view()));
    }
    if (!namedToDo().isEmpty()) {
      return toDoForm(log)
          .map(form -> changeToDo(form, data))
          .orElseGet(() -> FormFlow.unavailable(LogPage.url(log.view())));
    }

    return switch (data.text("do")) {
      case "continue" ->
          flow(log, 1)
              .show(opening(log, data.text(LogEntryForm.TEXT.name())).with("do", "continue"));
      case "pin" ->
          change(
              log, data, place -> new LogCommand.PinLogEntry(place, true), FlashMessage.LOG_PINNED);
      case "unpin" ->
          change(
              log,
              data,
              place -> new LogCommand.PinLogEntry(place, false),
              FlashMessage.LOG_UNPINNED);
      case "done" -> change(log, data, LogCommand.CloseToDo::new, FlashMessage.TO_DO_DONE);
      case "papers" -> addToPapers(log, data);
      default -> holdEmail(log, data);
    };
  }

  @GET
  @Path("files/{file}")
  public Response download(@PathParam("file") String file) {
    return DownloadResponses.file(found(service.open(user(), reference, file)));
  }

  private String namedToDo() {
    return new FormData(query()).text(ToDoForm.PARAMETER);
  }

  private Optional<ToDoForm> toDoForm(LogView log) {
    return PLACE
        .find(FormData.empty().with(PLACE.name(), namedToDo()))
        .filter(place -> log.canManage())
        .flatMap(log::openToDo)
        .map(toDo -> new ToDoForm(log, toDo));
  }

  private Response changeToDo(ToDoForm form, FormData sent) {
    return form.flow()
        .save(
            sent,
            (data, options) -> service.execute(user(), reference, form.command(data), options),
            LogPage.url(form.log().view()),
            FlashMessage.TO_DO_CHANGED);
  }

  private Response change(
      LogView log, FormData sent, Function<Long, LogCommand> command, FlashMessage message) {
    return flow(log, 1)
        .controls(PLACE)
        .refusalsAt("")
        .submit(
            withOpening(log, sent),
            options -> service.execute(user(), reference, command.apply(PLACE.get(sent)), options),
            LogPage.url(log.view()),
            message);
  }

  private Response addToPapers(LogView log, FormData sent) throws IOException {
    Outcome<FileView> copied =
        service.addToPapers(
            user(),
            reference,
            sent.text("attachment"),
            CommandOptionFields.options(sent.with("basis", "act")));
    return flow(log, 1)
        .refusalAt(LogEntryForm.FILE, "")
        .after(
            withOpening(log, sent),
            copied,
            file ->
                PageResponses.redirectTo(LogPage.url(log.view()), FlashMessage.LOG_FILE_COPIED));
  }

  /** A saved email is held first, so that it is not lost if the entry is refused. */
  private Response holdEmail(LogView log, FormData data) throws IOException {
    Optional<UploadedFormFile> file = UploadedFormFile.of(request);
    if (file.isEmpty()) {
      return add(log, data);
    }
    if (file.get().tooLarge()) {
      return flow(log, 1)
          .reject(
              data,
              List.of(
                  FieldError.input(
                      LogEntryForm.FILE, "The saved email must be smaller than 35 MB")));
    }

    Outcome<HeldFile> held =
        service.upload(
            log,
            new IncomingFile(
                file.get().name(), new ByteArrayInputStream(file.get().content().array())));
    return flow(log, 1)
        .refusalsAt(LogEntryForm.FILE)
        .after(data, held, kept -> add(log, data.with(LogEntryForm.UPLOAD.name(), kept.token())));
  }

  private Response add(LogView log, FormData data) {
    return flow(log, 1)
        .controls(LogEntryForm.CONTROLS)
        .refusalAt(LogEntryForm.UPLOAD.name(), LogEntryForm.FILE)
        .submit(
            data,
            options -> service.execute(user(), reference, LogEntryForm.command(data), options),
            LogPage.url(log.view()),
            FlashMessage.LOGGED);
  }

  private FormData opening(LogView log, String text) {
    return LogEntryForm.opening(log.view(), text, LondonTime.dayOf(now()));
  }

  /** If a button on an entry is refused, the page still needs its form's defaults. */
  private FormData withOpening(LogView log, FormData sent) {
    FormData data = opening(log, "");
    for (String name : sent.fields().keySet()) {
      data = data.with(name, sent.all(name));
    }
    return data;
  }

  private FormFlow flow(LogView log, int page) {
    return FormFlow.of(
        "log/log.vm",
        CaseHeader.subpage(log.view(), log.view().title() + ": log"),
        form ->
            LogPage.of(
                log,
                page,
                LogEntryForm.UPLOAD
                    .find(form.data())
                    .flatMap(token -> service.uploaded(log, token)),
                LondonTime.dayOf(now())));
  }
}
