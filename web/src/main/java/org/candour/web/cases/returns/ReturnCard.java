package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.cases.returns.ReturnRights;
import org.candour.application.common.lists.ListRows;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Reason;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;
import org.candour.web.common.sections.PassageView;

/**
 * View model of a return that has been sent.
 *
 * @param response the type of return; may be empty
 * @param withheld why the reader may not read it; empty if they may
 * @param links what the reader can do with it
 */
public record ReturnCard(
    String agency,
    String provenance,
    String response,
    String withheld,
    List<Link> files,
    List<Answer> answers,
    List<Link> links) {
  private static final int EVENTS_PER_PAGE = 250;

  /** A question with its answer or, for a chronology, a page of its entries. */
  public record Answer(
      String label,
      boolean restricted,
      String text,
      List<String> heads,
      List<List<String>> rows,
      Pager pager) {
    public List<PassageView> passages() {
      return PassageView.of(AnswerPassages.of(text));
    }
  }

  /**
   * Builds the card.
   *
   * @param address the URL of the page that shows it
   * @param page the page of a long chronology
   */
  static ReturnCard of(ReceivedReturn received, String address, int page) {
    return of(
        received,
        answer -> answer(answer, address, page, EVENTS_PER_PAGE),
        links(received, address));
  }

  /** Builds the card of an earlier return, which has no page of its own and so is shown whole. */
  static ReturnCard ofEarlier(ReceivedReturn received) {
    return of(
        received, answer -> answer(answer, "", 1, Math.max(1, answer.events().size())), List.of());
  }

  private static ReturnCard of(
      ReceivedReturn received, Function<ReceivedReturn.Answer, Answer> shown, List<Link> links) {
    CaseView view = received.view();
    String base = CaseHeader.url(view);
    return new ReturnCard(
        received.agencyName(),
        received.provenance(),
        received.response(),
        received.isWithheld()
            ? "You cannot read this return. "
                + view.withheld().stream().map(Reason::message).collect(Collectors.joining(" "))
            : "",
        received.files().stream()
            .map(
                file ->
                    Link.to(
                        received.isAddedLater(file)
                            ? file.name() + " (" + file.provenance() + ")"
                            : file.name(),
                        file.state() == FileView.State.OPENS
                            ? base + Urls.of("files", file.id())
                            : base + "/files"))
            .toList(),
        received.answers().stream().map(shown).toList(),
        received.isWithheld() ? List.of() : links);
  }

  private static Answer answer(
      ReceivedReturn.Answer answer, String address, int requested, int perPage) {
    Passage.Table table = answer.table();
    int size = table.rows().size();
    int page = Math.max(1, Math.min(requested, (size + perPage - 1) / perPage));
    List<List<String>> rows =
        table.rows().subList((page - 1) * perPage, Math.min(size, page * perPage));
    return new Answer(
        answer.field().label(),
        answer.restricted(),
        answer.text(),
        table.heads(),
        rows,
        Pager.of(new ListRows.Page<>(rows, page, perPage, size), address + "?page="));
  }

  private static List<Link> links(ReceivedReturn received, String shownAt) {
    CaseView view = received.view();
    String base = CaseHeader.url(view);
    String address = ReturnUrls.of(view, received.of());
    List<Link> links = new ArrayList<>(List.of(Link.to("Download", address + "/download")));
    if (received.answers().stream()
        .anyMatch(answer -> !answer.restricted() && !answer.events().isEmpty())) {
      links.add(
          Link.to(
              "Events as a spreadsheet",
              base + "/history/" + received.entry().sequence() + "/chronology/workbook"));
    }
    if (new ReturnRights(view.caller(), received.of()).canRestrict()) {
      links.add(Link.to("Restrict answers or files", address + "/restrict"));
    }
    ReturnUrls.own(view, received.of())
        .filter(own -> !own.equals(shownAt) && !view.caller().closed())
        .ifPresent(own -> links.add(Link.to("Withdraw or correct", own)));
    return links;
  }
}
