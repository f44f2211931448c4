package org.candour.web.assurance.learning;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.assurance.learning.BulletinFiles;
import org.candour.http.DownloadResponses;
import org.candour.web.common.AbstractController;

/** Sends a file of a bulletin. */
@Path("p/{partnership}/learning/shared/{learningItem}/files/{number}")
public class BulletinFileDownload extends AbstractController {
  @Inject BulletinFiles files;

  @GET
  public Response download(
      @PathParam("learningItem") String id, @PathParam("number") String number) {
    BulletinFiles.Download found = found(files.find(user(), id, number));
    return DownloadResponses.published(
        found.title(), found.file(), out -> files.writeTo(found, out));
  }
}
