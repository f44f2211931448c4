package org.candour.document.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.text.SampleFiles.SECRET;

import com.sun.net.httpserver.HttpServer;
import java.awt.image.BufferedImage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.document.text.SampleFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("installed")
class WorkspaceTest {
  @TempDir Path folder;

  private static String section(String name, String address) {
    return ("<text:section text:name='%s'><text:section-source xlink:href='%s' text:filter-name='Text'/>"
            + "<text:p>Saved text</text:p></text:section>")
        .formatted(name, address);
  }

  private static String picture(String address) {
    return "<text:p><draw:frame svg:width='15cm' svg:height='8cm' text:anchor-type='as-char'>"
        + ("<draw:image xlink:href='" + address + "'/></draw:frame></text:p>");
  }

  /** Runs without the network namespace, as on a server whose kernel does not allow one. */
  @Test
  void links_in_a_document_load_nothing_from_the_network_or_the_disk() throws Exception {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    server.start();
    String site = "http://127.0.0.1:" + server.getAddress().getPort();
    Path text = Files.writeString(folder.resolve("private.txt"), SECRET);
    Path black = folder.resolve("private.png");
    ImageIO.write(new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB), "png", black.toFile());
    byte[] odt =
        SampleFiles.odt(
            picture(black.toUri().toString())
                + picture(site + "/picture.png")
                + section("A", site + "/section.txt")
                + section("B", text.toUri().toString()));
    byte[] docx =
        SampleFiles.docx(
            "<w:p><w:r><w:pict><v:shape style='width:400pt;height:200pt'><v:imagedata r:id='image'/>"
                + "</v:shape></w:pict></w:r></w:p>",
            SampleFiles.relationship("image", site + "/word.png", "TargetMode='External'"));

    try (Workspace workspace = Workspace.create(LibreOffice.program());
        PDDocument pdf =
            Loader.loadPDF(
                workspace.convert(
                    odt, "odt", "writer8", "pdf", LibreOffice.TIME_LIMIT, List.of()))) {
      workspace.convert(docx, "docx", "MS Word 2007 XML", "pdf", LibreOffice.TIME_LIMIT, List.of());

      assertThat(requests).isEmpty();
      assertThat(new PDFTextStripper().getText(pdf)).contains("Saved text").doesNotContain(SECRET);
      assertThat(new PDFRenderer(pdf).renderImage(0).getRGB(300, 220) & 0xff).isGreaterThan(200);
    } finally {
      server.stop(0);
    }
  }
}
