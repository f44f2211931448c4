package org.candour.document.pdf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** A JPEG with the camera's metadata, such as location, time and owner, removed. */
final class SanitisedJpeg {
  private static final int START_OF_SCAN = 0xda;
  private static final int EXIF = 0xe1;
  private static final int PHOTOSHOP = 0xed;
  private static final int COMMENT = 0xfe;
  private static final int ORIENTATION = 0x112;

  private final byte[] jpeg;
  private final int turn;

  private SanitisedJpeg(byte[] jpeg, int turn) {
    this.jpeg = jpeg;
    this.turn = turn;
  }

  /** Returns the image data, which is not re-encoded. */
  byte[] jpeg() {
    return jpeg;
  }

  /** Returns the clockwise rotation in degrees given by the EXIF orientation. */
  int turn() {
    return turn;
  }

  /**
   * Strips the metadata from a JPEG file.
   *
   * @throws IOException if it is not a JPEG or is damaged
   */
  static SanitisedJpeg of(byte[] file) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(file);
    ByteArrayOutputStream out = new ByteArrayOutputStream(file.length);
    int turn = 0;
    try {
      if (in.getShort() != (short) 0xffd8) {
        throw new IOException("not a JPEG");
      }
      out.write(file, 0, 2);
      while ((in.get(in.position()) & 0xff) == 0xff) {
        int at = in.position();
        int marker = in.get(at + 1) & 0xff;
        if (marker == START_OF_SCAN) {
          break;
        }
        int length = 2 + (in.getShort(at + 2) & 0xffff);
        if (marker == EXIF) {
          turn = Math.max(turn, turn(ByteBuffer.wrap(file, at + 4, length - 4).slice()));
        } else if (marker != PHOTOSHOP && marker != COMMENT) {
          out.write(file, at, length);
        }
        in.position(at + length);
      }
      out.write(file, in.position(), file.length - in.position());
    } catch (RuntimeException e) {
      throw new IOException("a damaged JPEG", e);
    }
    return new SanitisedJpeg(out.toByteArray(), turn);
  }

  private static int turn(ByteBuffer exif) {
    if (exif.remaining() < 14
        || !StandardCharsets.ISO_8859_1.decode(exif.slice(0, 4)).toString().equals("Exif")) {
      return 0;
    }
    ByteBuffer tiff = exif.slice(6, exif.remaining() - 6);
    tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    int list = tiff.getInt(4);
    for (int i = 0; i < tiff.getShort(list); i++) {
      int entry = list + 2 + 12 * i;
      if (tiff.getShort(entry) == ORIENTATION) {
        return switch (tiff.getShort(entry + 8)) {
          case 3 -> 180;
          case 6 -> 90;
          case 8 -> 270;
          default -> 0;
        };
      }
    }
    return 0;
  }
}
