package org.candour.web.lists;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.request.Lists;
import org.candour.casework.store.PageOfCases;
import org.candour.edge.ListAnswer;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.shared.PageCallers;

/**
 * Downloads the case list and the deadline list as spreadsheets. It renders no page, so it is not
 * an MVC controller.
 */
@Path("p/{partnership}/spreadsheets")
@RequestScoped
public class ListDownloads {
  @Inject Casework casework;
  @Inject PageCallers callers;

  @PathParam("partnership")
  String partnership = "";

  /**
   * Downloads the case list.
   *
   * @param found the references of the cases found by a name search, which keeps the name out of
   *     the URL
   */
  @GET
  @Path("cases")
  @Paced(Pace.EXPORT)
  public Response cases(
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("case") List<String> found,
      @Context SecurityContext security) {
    return ListAnswer.of(
        casework
            .lists()
            .casesFile(
                callers.enter(partnership, security).who(),
                text,
                found.stream().limit(PageOfCases.SIZE).toList()));
  }

  /** Downloads the deadlines as the work list shows them. */
  @GET
  @Path("deadlines")
  @Paced(Pace.EXPORT)
  public Response deadlines(
      @QueryParam("whose") @DefaultValue("mine") String whose,
      @QueryParam("due") @DefaultValue("all") String due,
      @Context SecurityContext security) {
    return ListAnswer.of(
        casework
            .lists()
            .dueFile(
                callers.enter(partnership, security).who(),
                new Lists.Wanted(!whose.equals("all"), Lists.Wanted.Due.of(due))));
  }
}
