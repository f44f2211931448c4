package org.candour.web.records.erasure;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.application.records.erasure.ErasureScope;

/** Erases stored data of a meeting. For the business unit only. */
@Path("p/{partnership}/meetings/{body}/{meeting}/erasure")
@Controller
@RequestScoped
public class MeetingDataController extends AbstractStoredDataController {
  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @Override
  ErasureScope scope() {
    return new ErasureScope.Meeting(body, meeting);
  }
}
