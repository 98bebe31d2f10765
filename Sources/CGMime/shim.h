#pragma once
#include <gmime/gmime.h>
#include <stdbool.h>

// GObject's casts are C macros, which Swift cannot call. These wrappers check the run-time type and return NULL on a
// mismatch, so a wrong cast is nil in Swift.

static inline GMimeMultipart *cgmime_as_multipart(GMimeObject *object) {
    return GMIME_IS_MULTIPART(object) ? (GMimeMultipart *)object : NULL;
}

static inline GMimeMessagePart *cgmime_as_message_part(GMimeObject *object) {
    return GMIME_IS_MESSAGE_PART(object) ? (GMimeMessagePart *)object : NULL;
}

static inline GMimePart *cgmime_as_part(GMimeObject *object) {
    return GMIME_IS_PART(object) ? (GMimePart *)object : NULL;
}

static inline GMimeObject *cgmime_message_as_object(GMimeMessage *message) {
    return (GMimeObject *)message;
}

static inline InternetAddressMailbox *cgmime_as_mailbox(InternetAddress *address) {
    return INTERNET_ADDRESS_IS_MAILBOX(address) ? (InternetAddressMailbox *)address : NULL;
}

static inline InternetAddressGroup *cgmime_as_group(InternetAddress *address) {
    return INTERNET_ADDRESS_IS_GROUP(address) ? (InternetAddressGroup *)address : NULL;
}

// The bytes that a memory stream holds; they live as long as the stream.
static inline const guint8 *cgmime_memory_bytes(GMimeStream *stream, gsize *count) {
    GByteArray *array = GMIME_IS_STREAM_MEM(stream)
        ? g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream)
        : NULL;
    *count = array == NULL ? 0 : array->len;
    return array == NULL ? NULL : array->data;
}

// Releases any GObject. Swift imports the objects as distinct pointer types, so this takes an untyped pointer.
static inline void cgmime_unref(gpointer object) {
    if (object != NULL) g_object_unref(object);
}

// On failure, iconv_open returns (iconv_t)-1 rather than NULL.
static inline bool cgmime_iconv_is_open(GIConv converter) {
    return converter != (GIConv)-1;
}

static inline GMimeObject *cgmime_text_part_as_object(GMimeTextPart *part) {
    return (GMimeObject *)part;
}

// Sets the text as quoted-printable UTF-8, which every mail server accepts.
static inline void cgmime_set_text(GMimeTextPart *part, const char *text) {
    g_mime_text_part_set_charset(part, "utf-8");
    g_mime_text_part_set_text(part, text);
    g_mime_part_set_content_encoding((GMimePart *)part, GMIME_CONTENT_ENCODING_QUOTEDPRINTABLE);
}
