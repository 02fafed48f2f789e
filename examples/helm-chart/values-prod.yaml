# Room for large events.
maxMessageBytes: 8388608
